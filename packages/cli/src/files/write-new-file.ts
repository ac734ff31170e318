/**
 * Creates a file atomically: it appears complete or not at all, and never replaces another file.
 */

import { lstatSync } from "node:fs";
import { dirname } from "node:path";
import { BackendError } from "@engenho/sdk";
import { fileError } from "@engenho/sdk/internal";
import { syncDirectory, writeOutputFile } from "@engenho/sdk/internal";

/**
 * Windows, some network filesystems and write-only directories do not allow a directory's fsync.
 * The file itself is synced.
 */
const syncUnsupported = ["EACCES", "EINVAL", "EISDIR", "ENOTSUP", "EPERM"];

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
export async function writeNewFile(path: string, pieces: readonly Uint8Array[]): Promise<void> {
  const directory = dirname(path);
  try {
    const isWritten = await writeOutputFile(path, pieces, { mode: 0o600, replaces: false });
    if (!isWritten) throw alreadyExists(path);
  } catch (error) {
    if (BackendError.is(error)) throw error;
    if ((error as NodeJS.ErrnoException).code === "ENOENT") {
      const reason = `cannot write ${path}: the directory ${directory} does not exist`;
      throw new BackendError("not_found", reason, { cause: error });
    }
    throw fileError(error, `write ${path}`);
  }
  await syncDirectory(directory, syncUnsupported).catch((error: unknown) => {
    throw fileError(error, `sync the directory ${directory}`);
  });
}

function alreadyExists(path: string): BackendError {
  return new BackendError("conflict", `${path} already exists: choose another name`);
}
