/** Filesystem probes. Each one creates the files that it needs and reports what it observed. */

import { constants, fsync } from "node:fs";
import {
  type FileHandle,
  link,
  lstat,
  lutimes,
  open,
  readdir,
  readFile,
  rename,
  symlink,
  unlink,
  writeFile,
} from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { secondsOf } from "../file-operations.ts";
import { errnoOf } from "../errno.ts";
import { unlessMissing } from "../fs-error.ts";
import { isWindows, timeStep } from "../windows.ts";
import type { StorePathEvidence } from "./platform-evidence.ts";
import { probeNames } from "./probe-directory.ts";

/** The errors that mean an operation is not supported. Any other error fails the probe. */
const refusals: ReadonlySet<string> = new Set([
  "EINVAL",
  "ENOSYS",
  "ENOTSUP",
  "EOPNOTSUPP",
  "EPERM",
  "EISDIR",
  "EBADF",
  "EILSEQ",
  "EEXIST",
  "EMLINK",
]);

/** The longest file name that the layout uses, and that common Linux filesystems allow. */
export const longestName = 255;

/** The facts that are probed in the scratch directory. */
type ProbedFacts = Omit<StorePathEvidence, "filesystem" | "storage" | "directorySync">;

/** The probe for each fact. They share one directory, so files from earlier probes may exist. */
export const probes: {
  readonly [Fact in keyof ProbedFacts]: (
    directory: string,
  ) => Promise<Exclude<ProbedFacts[Fact], "unknown">>;
} = {
  async fileSync(directory) {
    const file = await open(join(directory, probeNames.file), "w");
    try {
      await file.writeFile("probe");
      return await syncAccepted(file);
    } finally {
      await file.close();
    }
  },
  async renameOver(directory) {
    const file = join(directory, probeNames.file);
    const other = join(directory, probeNames.other);
    await writeFile(file, "old");
    await writeFile(other, "new");
    if (!(await accepted(rename(other, file)))) return "refused";
    const replaced = (await readFile(file, "utf8")) === "new";
    return replaced && (await unlessMissing(lstat(other))) === undefined ? "replaces" : "refused";
  },
  async noFollow(directory) {
    const path = join(directory, probeNames.symbolicLink);
    await writeFile(join(directory, probeNames.file), "");
    // Node's permission model accepts only absolute link targets.
    if (!(await accepted(symlink(join(directory, probeNames.file), path)))) return "no-links";
    // Windows has no O_NOFOLLOW. There, the store relies on lstat to recognise a link.
    if (isWindows)
      return (await unlessMissing(lstat(path)))?.isSymbolicLink() ? "refuses-links" : "no-links";
    try {
      const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW);
      await file.close();
      return "follows-links";
    } catch (error) {
      if (errnoOf(error) === "ELOOP") return "refuses-links";
      throw error;
    }
  },
  async hardLinks(directory) {
    const path = join(directory, probeNames.file);
    await writeFile(path, "");
    const made = await accepted(link(path, join(directory, probeNames.hardLink)));
    return made ? "made" : "refused";
  },
  async positionalReads(directory) {
    const path = join(directory, probeNames.file);
    await writeFile(path, "0123456789");
    const file = await open(path, "r");
    try {
      const read = async (position: number): Promise<string> => {
        const { buffer, bytesRead } = await file.read(new Uint8Array(2), 0, 2, position);
        return Buffer.from(buffer.subarray(0, bytesRead)).toString("latin1");
      };
      const found = [await read(8), await read(2), await read(5), await read(10)];
      return found.join(" ") === "89 23 56 " ? "exact" : "wrong";
    } finally {
      await file.close();
    }
  },
  async fileTimes(directory) {
    const microseconds = 1_000_000_000_000_000 + 123_457 * timeStep;
    const path = join(directory, probeNames.file);
    await writeFile(path, "");
    const seconds = secondsOf(microseconds);
    await lutimes(path, seconds, seconds);
    const { mtimeNs } = await lstat(path, { bigint: true });
    return Number(mtimeNs / 1_000n) === microseconds ? "microseconds" : "coarse";
  },
  async nameBytes(directory) {
    let fits = 0;
    let tooLong = longestName + 1;
    // Try the longest name first, which nearly always fits. Otherwise, bisect.
    for (let length = longestName; fits + 1 < tooLong; length = (fits + tooLong) >> 1) {
      if (await allowsName(join(directory, probeNames.ofLength(length)))) fits = length;
      else tooLong = length;
    }
    return fits;
  },
  async letterCase(directory) {
    await writeFile(join(directory, probeNames.letters), "");
    return letterCaseOf(directory, probeNames.letters);
  },
  async unicode(directory) {
    const { composed, decomposed } = probeNames;
    // A driver that cannot convert the name to its disk's character set may report ENOENT.
    const isMade = await unlessMissing(accepted(writeFile(join(directory, composed), "")));
    if (isMade !== true) return "refused";
    const other = await unlessMissing(lstat(join(directory, decomposed)));
    const isKept = (await readdir(directory)).includes(composed);
    return other === undefined && isKept ? "distinct" : "folded";
  },
};

/**
 * Tests case folding by looking up an existing name in upper case. If that exists, the names are
 * distinct only if the directory lists both. Inode numbers cannot decide this, because FUSE gives
 * each name its own.
 */
export async function letterCaseOf(
  directory: string,
  name: string,
): Promise<"distinct" | "folded"> {
  const other = name.toUpperCase();
  if ((await unlessMissing(lstat(join(directory, other)))) === undefined) return "distinct";
  const names = await readdir(directory);
  return names.includes(name) && names.includes(other) ? "distinct" : "folded";
}

/**
 * The same fsync call that the store uses. Node's permission model blocks it but allows
 * `FileHandle.sync`.
 */
const sync = promisify(fsync);

/** Whether fsync(2) succeeds on this file. */
export async function syncAccepted(file: FileHandle): Promise<"accepted" | "refused"> {
  return (await accepted(sync(file.fd))) ? "accepted" : "refused";
}

async function allowsName(path: string): Promise<boolean> {
  try {
    await writeFile(path, "");
  } catch (error) {
    if (errnoOf(error) === "ENAMETOOLONG") return false;
    throw error;
  }
  await unlink(path);
  return true;
}

async function accepted(operation: Promise<unknown>): Promise<boolean> {
  try {
    await operation;
    return true;
  } catch (error) {
    if (refusals.has(errnoOf(error) ?? "")) return false;
    throw error;
  }
}
