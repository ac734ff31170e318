/**
 * Writes a file that a command's user has named. Unlike `putInPlace`, it creates no directory,
 * follows the umask, and can refuse to replace a file.
 */

import { randomUUID } from "node:crypto";
import { lstatSync } from "node:fs";
import { link, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { errnoOf } from "./errno.ts";

/** The errors with which filesystems such as FAT and SMB reject hard links. */
const linksUnsupported = new Set(["EPERM", "ENOSYS", "ENOTSUP", "EOPNOTSUPP"]);

/**
 * The file appears complete or not at all. The caller syncs the directory.
 *
 * @returns False if the path exists and `replaces` is false.
 * @throws The system's own error.
 */
export async function writeOutputFile(
  path: string,
  content: readonly Uint8Array[] | Uint8Array | string,
  { mode, replaces }: { readonly mode: number; readonly replaces: boolean },
): Promise<boolean> {
  const temporary = join(dirname(path), `.engenho-${randomUUID()}.tmp`);
  try {
    await writeFile(temporary, content, { flag: "wx", mode, flush: true });
    if (!replaces) return await nameIfFree(temporary, path);
    await rename(temporary, path);
    return true;
  } finally {
    await rm(temporary, { force: true }).catch(() => undefined);
  }
}

/** Unlike a rename, a hard link fails if another process has created the path in the meantime. */
async function nameIfFree(temporary: string, path: string): Promise<boolean> {
  try {
    await link(temporary, path);
  } catch (error) {
    if (errnoOf(error) === "EEXIST") return false;
    if (!linksUnsupported.has(errnoOf(error) ?? "")) throw error;
    if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) return false;
    await rename(temporary, path);
  }
  return true;
}
