/** Writes a file atomically: a crash never leaves a partial file under the final name. */

import { link, open, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { BackendError } from "@engenho/sdk";
import { errnoOf } from "../errno.ts";
import { fsError } from "../fs-error.ts";
import { isWindows } from "../windows.ts";

/**
 * Writes a temporary file, fsyncs it, then gives it the final name. A crash may leave
 * `{path}.{pid}.tmp` behind.
 *
 * @param replaces Whether to replace an existing file.
 * @throws BackendError `conflict` if the path exists and `replaces` is false, `permission_denied`
 *   or `no_space`.
 */
export async function writeAtomically(
  path: string,
  text: string,
  replaces: boolean,
): Promise<void> {
  const temporary = `${path}.${process.pid}.tmp`;
  try {
    const file = await open(temporary, "wx", 0o644);
    try {
      await file.writeFile(text);
      await file.sync();
      if (!replaces) await linkWithoutReplacing(temporary, path);
      else await rename(temporary, path);
    } finally {
      await file.close();
      await rm(temporary, { force: true });
    }
    if (isWindows) return; // It cannot fsync a directory.
    const directory = await open(dirname(path), "r");
    try {
      await directory.sync();
    } finally {
      await directory.close();
    }
  } catch (error) {
    if (errnoOf(error) !== "EEXIST") throw fsError(error, `write ${path}`);
    throw new BackendError("conflict", `${path} already exists; use --force to replace it`);
  }
}

/** The errors with which filesystems such as FAT report that they have no hard links. */
const noLinks: ReadonlySet<string> = new Set(["EPERM", "ENOSYS", "ENOTSUP", "EOPNOTSUPP"]);

/**
 * Gives a file its final name, failing with EEXIST if that name is taken. A plain rename would
 * overwrite.
 */
async function linkWithoutReplacing(temporary: string, path: string): Promise<void> {
  try {
    await link(temporary, path);
  } catch (error) {
    if (!noLinks.has(errnoOf(error) ?? "")) throw error;
    const own = await open(path, "wx", 0o644);
    await own.close();
    await rename(temporary, path);
  }
}
