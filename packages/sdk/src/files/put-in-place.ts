/** Replaces and removes files atomically and durably. */

import { randomUUID } from "node:crypto";
import { constants, type Stats } from "node:fs";
import { type FileHandle, lstat, mkdir, open, rename, unlink } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import process from "node:process";
import type { Outcome } from "../contract/index.ts";
import { errnoOf } from "./errno.ts";
import { fileError } from "./file-error.ts";
import { whenNotInUse } from "./when-not-in-use.ts";

/** An open file or directory. */
export type OpenFile = Pick<FileHandle, "writeFile" | "chmod" | "chown" | "sync" | "close">;

/** The system calls used here. Tests replace them to record calls and inject failures. */
export interface FileCalls {
  readonly lstat: (path: string) => Promise<Stats>;
  readonly mkdir: (path: string) => Promise<unknown>;
  readonly open: (path: string, flags: number, mode?: number) => Promise<OpenFile>;
  readonly rename: (from: string, to: string) => Promise<void>;
  readonly unlink: (path: string) => Promise<void>;
}

const nodeCalls: FileCalls = {
  lstat,
  mkdir,
  open,
  rename: (from, to) => whenNotInUse(() => rename(from, to)),
  unlink: (path) => whenNotInUse(() => unlink(path)),
};
const { O_CREAT, O_DIRECTORY, O_EXCL, O_NOFOLLOW, O_RDONLY, O_WRONLY } = constants;

/** New files are private to their owner, because a store may hold secrets. */
const newFileMode = 0o600;

/** Options for `putInPlace`. */
export interface PutOptions {
  /** The file's permissions. Defaults to those of the file being replaced. */
  readonly mode?: number | undefined;
  /** The file's name in error messages. Defaults to its path. */
  readonly displayName?: string;
}

/**
 * Writes a temporary file in the target's directory, fsyncs it, renames it and fsyncs the
 * directory. Creates missing directories durably.
 *
 * @throws BackendError See `replaceFile`.
 */
export async function putInPlace(
  path: string,
  bytes: Uint8Array,
  { mode, displayName = path }: PutOptions = {},
  calls: FileCalls = nodeCalls,
): Promise<void> {
  const target = resolve(path);
  const directory = dirname(target);
  await makeDirectory(directory, calls);
  // Do not derive the name from the target's, which may already have the maximum length.
  const temporary = join(directory, `.engenho-${randomUUID()}.tmp`);
  let outcome: Outcome = "none";
  try {
    const replaced = await statIfExists(target, calls);
    await createFile({ path: temporary, bytes, mode, replaced }, calls);
    try {
      await changeAndSync(directory, () => calls.rename(temporary, target), calls);
    } catch (error) {
      // If the temporary file still exists, the rename did not happen. Otherwise the outcome is
      // unknown.
      await calls.unlink(temporary).catch(() => {
        outcome = "unknown";
      });
      throw error;
    }
  } catch (error) {
    throw fileError(error, `replace ${displayName}`, { outcome });
  }
}

/**
 * Removes a file and fsyncs its directory. Syncs even if the file is missing, because another
 * process's removal may not be durable yet. Resolves to whether the file existed.
 *
 * @throws BackendError See `removeFile`.
 */
export async function removeDurably(path: string, calls: FileCalls = nodeCalls): Promise<boolean> {
  const target = resolve(path);
  const directory = dirname(target);
  let outcome: Outcome = "none";
  let existed = true;
  const remove = async (): Promise<void> => {
    try {
      await calls.unlink(target);
    } catch (error) {
      existed = errnoOf(error) !== "ENOENT";
      // Check whether the file is still there: unlink can report an error after it has taken
      // effect.
      const found = existed && (await statIfExists(target, calls).catch(() => "unknown"));
      // Without search permission on the directory, both calls fail with EACCES and nothing has
      // changed.
      if (found === "unknown" && errnoOf(error) !== "EACCES") outcome = "unknown";
      if (found) throw error;
    }
    outcome = "unknown";
  };
  try {
    if ((await statIfExists(directory, calls)) === undefined) return false;
    await changeAndSync(directory, remove, calls);
    return existed;
  } catch (error) {
    throw fileError(error, `remove ${path}`, { outcome });
  }
}

/** A temporary file that will replace another file. */
interface NewFile {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly mode: number | undefined;
  readonly replaced: Stats | undefined;
}

async function createFile(file: NewFile, calls: FileCalls): Promise<void> {
  const { path, bytes } = file;
  const replaced = file.replaced?.isFile() === true ? file.replaced : undefined;
  const mode = file.mode ?? (replaced === undefined ? newFileMode : replaced.mode & 0o777);
  const flags = O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW;
  const opened = await calls.open(path, flags, newFileMode);
  try {
    try {
      await opened.writeFile(bytes);
      if (replaced !== undefined) await copyOwner(replaced, opened);
      if (mode !== newFileMode) await opened.chmod(mode);
      await opened.sync();
    } finally {
      await opened.close();
    }
  } catch (error) {
    await calls.unlink(path).catch(() => undefined);
    throw error;
  }
}

/**
 * Errors that mean ownership cannot be changed. EINVAL means that the owner is not mapped in this
 * user namespace. The others mean that this user lacks permission or the filesystem has no owners.
 */
const chownUnsupported: ReadonlySet<string | undefined> = new Set([
  "EPERM",
  "EACCES",
  "EINVAL",
  "ENOSYS",
  "ENOTSUP",
]);

/** Copies the owner and group of another file, if permitted. */
async function copyOwner({ uid, gid }: Stats, file: OpenFile): Promise<void> {
  try {
    await file.chown(uid, gid);
  } catch (error) {
    if (!chownUnsupported.has(errnoOf(error))) throw error;
  }
}

async function statIfExists(path: string, calls: FileCalls): Promise<Stats | undefined> {
  try {
    return await calls.lstat(path);
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw error;
  }
}

/** Creates a directory and any missing parents, fsyncing each one's parent. */
async function makeDirectory(directory: string, calls: FileCalls): Promise<void> {
  const parent = dirname(directory);
  try {
    // If the path exists but is not a directory, the next operation on it reports that.
    if ((await statIfExists(directory, calls)) !== undefined) return;
    if (parent !== directory) await makeDirectory(parent, calls);
    await changeAndSync(parent, () => calls.mkdir(directory), calls);
  } catch (error) {
    // Another process may have created it in the meantime.
    if (errnoOf(error) !== "EEXIST") throw fileError(error, `create the directory ${directory}`);
  }
}

/**
 * Changes a directory and fsyncs it. The directory is opened first, so that only the fsync can fail
 * after the change. Windows cannot fsync a directory.
 */
async function changeAndSync(
  directory: string,
  change: () => Promise<unknown>,
  calls: FileCalls,
): Promise<void> {
  if (process.platform === "win32") {
    await change();
    return;
  }
  const opened = await calls.open(directory, O_RDONLY | O_DIRECTORY);
  try {
    await change();
    await opened.sync();
  } finally {
    await opened.close().catch(() => undefined); // nothing was written through this handle
  }
}
