/**
 * Splits file calls into steps. Node would make the same system calls in native code, where the
 * suite cannot pause between them.
 */

import type { CopyOptions, PathLike, RmOptions, WriteFileOptions } from "node:fs";
import { join } from "node:path";
import { fs } from "../../runtime/current.ts";

export type Call = (args: readonly unknown[]) => unknown;
export type Wrapper = (call: Call, args: readonly unknown[]) => unknown;

/** Whether this is what `writeFile` takes as the whole content of a file. */
export function isContent(data: unknown): boolean {
  return typeof data === "string" || ArrayBuffer.isView(data);
}

/** Whether an `open` with these flags creates a missing file. */
export function mayCreate(flags: unknown): boolean {
  if (typeof flags === "number") return (flags & fs.constants.O_CREAT) !== 0;
  return typeof flags === "string" && /[aw]/.test(flags);
}

/** For the callback form, which is native. That of `appendFile` calls it too. */
export function writeFileInSteps(call: Call, args: readonly unknown[]): unknown {
  const [path, data, options] = args.slice(0, -1);
  const callback = args.at(-1);
  const { flag, mode, signal } = (options ?? {}) as Exclude<WriteFileOptions, string | null>;
  const opensFile = typeof path !== "number" && isContent(data) && signal?.aborted !== true;
  if (!opensFile || typeof callback !== "function") return call(args);
  return fs.open(path as PathLike, flag || "w", mode, (openError, descriptor) => {
    if (openError !== null) return callback(openError);
    const close = (error: unknown): void =>
      fs.close(descriptor, (closeError) => callback(error ?? closeError));
    return call([descriptor, data, options, close]);
  });
}

/** For the synchronous form, if it must create its file, as it does for a lock. */
export function createInSteps(call: Call, args: readonly unknown[]): unknown {
  const [path, data, options] = args;
  const { flag = "w", mode } = (options ?? {}) as Exclude<WriteFileOptions, string | null>;
  if (typeof path === "number" || !isContent(data) || !/x/.test(flag)) return call(args);
  const descriptor = fs.openSync(path as PathLike, flag, mode);
  try {
    return call([descriptor, data, options]);
  } finally {
    fs.closeSync(descriptor);
  }
}

/** For the asynchronous forms. Node copies a directory natively unless there is a filter. */
export function copyInSteps(call: Call, args: readonly unknown[]): unknown {
  const [from, to, ...rest] = args;
  const options = (typeof rest[0] === "function" ? {} : rest.shift()) as CopyOptions | undefined;
  return call([from, to, { ...options, filter: options?.filter ?? (() => true) }, ...rest]);
}

/** For the synchronous form, which is native. */
export function removeInSteps(call: Call, args: readonly unknown[]): unknown {
  const [path, options] = args as readonly [PathLike, RmOptions?];
  if (options?.recursive === true)
    for (const child of childrenOf(path)) fs.rmSync(child, { ...options, force: true });
  return call(args);
}

function childrenOf(path: PathLike): readonly string[] {
  try {
    if (!fs.lstatSync(path).isDirectory()) return [];
    const directory = fs.realpathSync.native(path);
    return fs.readdirSync(directory).map((name) => join(directory, name));
  } catch {
    return []; // The call itself reports this error.
  }
}
