/**
 * Creates a file atomically: it appears complete or not at all, and never replaces another file.
 */

import { randomUUID } from "node:crypto";
import { lstatSync } from "node:fs";
import { link, open, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { BackendError } from "@engenho/sdk";
import { fileError } from "@engenho/sdk/files";

/** The errors with which filesystems such as FAT and SMB reject hard links. */
const linksUnsupported = new Set(["EPERM", "ENOTSUP", "ENOSYS"]);

/** @throws BackendError `conflict` if the path exists. It may be the only backup there is. */
export function checkNewFile(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) throw alreadyExists(path);
}

/**
 * Writes a temporary file in the same directory, syncs it and then gives it its name. Only the
 * owner can read it.
 *
 * @throws BackendError that names the path: `conflict`, `no_space`, `permission_denied` and so on.
 */
export async function writeNewFile(path: string, bytes: Uint8Array): Promise<void> {
  const directory = dirname(path);
  const temporary = join(directory, `.engenho-${randomUUID()}.tmp`);
  try {
    await writeFile(temporary, bytes, { flag: "wx", mode: 0o600, flush: true });
    await publish(temporary, path);
  } catch (error) {
    if (BackendError.is(error)) throw error;
    if ((error as NodeJS.ErrnoException).code === "ENOENT") {
      const reason = `cannot write ${path}: the directory ${directory} does not exist`;
      throw new BackendError("not_found", reason, { cause: error });
    }
    throw fileError(error, `write ${path}`);
  } finally {
    await rm(temporary, { force: true }).catch(() => undefined);
  }
  await syncDirectory(directory);
}

/** Unlike a rename, a hard link fails if another process has created the path in the meantime. */
async function publish(temporary: string, path: string): Promise<void> {
  try {
    await link(temporary, path);
  } catch (error) {
    const { code = "" } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") throw alreadyExists(path);
    if (!linksUnsupported.has(code)) throw error;
    checkNewFile(path);
    await rename(temporary, path);
  }
}

async function syncDirectory(directory: string): Promise<void> {
  try {
    await using handle = await open(directory, "r");
    await handle.sync();
  } catch (error) {
    // Windows, some network filesystems and write-only directories do not allow this. The file
    // itself is synced.
    const { code = "" } = error as NodeJS.ErrnoException;
    if (!["EACCES", "EINVAL", "EISDIR", "ENOTSUP", "EPERM"].includes(code))
      throw fileError(error, `sync the directory ${directory}`);
  }
}

function alreadyExists(path: string): BackendError {
  return new BackendError("conflict", `${path} already exists: choose another name`);
}
