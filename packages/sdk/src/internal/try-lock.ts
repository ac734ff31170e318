/** Kernel file locks, from the native addon fs-native-extensions. It is loaded on first use. */

import { createRequire } from "node:module";
import process from "node:process";
import { BackendError } from "../contract/index.ts";
import { otherRuntime } from "../plugins/runtime.ts";

const addonName = "fs-native-extensions";

/** Locks `length` bytes from `offset`, or the whole file. False if another descriptor has them. */
type Lock = (descriptor: number, offset: number, length: number, isExclusive: boolean) => boolean;

let lock: Lock | undefined;

/**
 * On Windows a lock also keeps others from reading the locked bytes, so it covers one byte far
 * beyond the end of the file. Elsewhere it covers the whole file.
 */
const [offset, length] = process.platform === "win32" ? [2 ** 30, 1] : [0, 0];

/**
 * Locks an open file until its descriptor is closed. Returns false if another descriptor holds it.
 *
 * @param from The `import.meta.url` of the caller, whose package must depend on the addon.
 * @throws BackendError `unsupported` if the addon does not load. Otherwise the system error.
 */
export function tryLock(
  descriptor: number,
  from: string,
  options?: { readonly shared: boolean },
): boolean {
  lock ??= loadAddon(from);
  try {
    return lock(descriptor, offset, length, options?.shared !== true);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EAGAIN" || code === "EBUSY") return false;
    throw error;
  }
}

function loadAddon(from: string): Lock {
  const platform = `${process.platform}-${process.arch}`;
  if (otherRuntime?.hasFileLocks === false)
    throw unsupported(`do not work on ${otherRuntime.name}; use Node`);
  try {
    const require = createRequire(from);
    if (process.platform !== "linux") return lockOfPackage(require(addonName));
    try {
      return lockOfPackage(require(addonName));
    } catch {
      // On Alpine the package looks for a musl build, and has none. Its glibc build works there.
      const root = require.resolve(addonName).replace(/index\.js$/, "");
      return lockOfBinding(require(`${root}prebuilds/${platform}/${addonName}.node`));
    }
  } catch (cause) {
    const advice = "reinstall it on this platform, and keep it out of bundles";
    throw unsupported(`need ${addonName}, which does not load on ${platform}; ${advice}`, cause);
  }
}

function lockOfPackage(addon: {
  tryLock(descriptor: number, offset: number, length: number, options: object): boolean;
}): Lock {
  return (descriptor, start, bytes, isExclusive) =>
    addon.tryLock(descriptor, start, bytes, { shared: !isExclusive });
}

/** The binding throws EAGAIN where the package returns false. */
function lockOfBinding(binding: {
  tryLock(descriptor: number, offset: number, length: number, isExclusive: boolean): void;
}): Lock {
  return (descriptor, start, bytes, isExclusive) => {
    binding.tryLock(descriptor, start, bytes, isExclusive);
    return true;
  };
}

function unsupported(reason: string, cause?: unknown): BackendError {
  return new BackendError("unsupported", `file locks ${reason}`, { outcome: "none", cause });
}
