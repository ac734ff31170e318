/**
 * One process per root: a kernel lock on `{root}/_lock`, which is released however the process
 * ends.
 */

import { close, constants, fstat, ftruncate, lstat, open, read, write } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { BackendError } from "@engenho/sdk";
import { tryLock } from "@engenho/sdk/internal";
import { identityOf } from "./file-operations.ts";
import { errnoOf } from "./errno.ts";
import { fsError } from "./fs-error.ts";
import { metaFile } from "./internal-directories.ts";
import { modesOf } from "./modes.ts";
import { giveToOwner, otherOwnerOf } from "./ownership.ts";

/**
 * The lock file. It is never removed, because a second process could then lock a new file of the
 * same name.
 */
export const lockFile = "_lock";

/** A lock held on a root. */
export interface RootLock {
  /**
   * Also locks another file of the store, which keeps a second handle out even if `_lock` is moved
   * away. A file that this user cannot write cannot be locked, and is skipped.
   *
   * @throws BackendError `locked` if another handle holds the file, or if our `_lock` was replaced.
   */
  lockAlso(name: string): Promise<void>;
  /** Releases the lock. Idempotent. */
  release(): Promise<void>;
}

/** A lock file held by this process. */
interface HeldFile {
  readonly identity: string;
  /** What the file held before our pid. Undefined if it was left as it is. */
  replaced?: string | undefined;
}

const heldHere = new Set<HeldFile>();

const openFlags = constants.O_RDWR | constants.O_NOFOLLOW | constants.O_NONBLOCK;
const readFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

// Use raw descriptors: garbage collection would close a FileHandle and release its lock.
const openFile = promisify(open);
const closeFile = promisify(close);

/**
 * Locks a root exclusively, also against other handles in this process.
 *
 * @throws BackendError `locked` if it is already locked, or `conflict` if `_lock` is not a regular
 *   file.
 */
export async function lockRoot(root: string): Promise<RootLock> {
  const path = join(root, lockFile);
  let descriptor: number;
  try {
    descriptor = await openOrMake(path, root);
  } catch (error) {
    throw fsError(error, `open the lock file ${path}`);
  }
  let held: HeldFile;
  try {
    held = await takeLock(descriptor, path, root);
  } catch (error) {
    await closeFile(descriptor);
    throw error;
  }
  const descriptors = [descriptor];
  let released: Promise<void> | undefined;
  const release = async (): Promise<void> => {
    // A store that was only read then has the same bytes as before, as `git status` expects.
    if (held.replaced !== undefined) await writeHolder(descriptor, held.replaced);
    await closeAll(descriptors).finally(() => heldHere.delete(held));
  };
  return {
    async lockAlso(name) {
      const other = await openToHold(join(root, name), openFlags, ["EACCES", "EPERM", "EROFS"]);
      if (other === undefined) return;
      descriptors.push(other);
      if (!tryLockFile(other, join(root, name))) throw openElsewhere(root);
      await assertStillNamed(descriptor, path);
    },
    release: () => (released ??= release()),
  };
}

/**
 * Keeps writers out of a root without writing to it. Other such readers are let in.
 *
 * @returns A function that releases the lock.
 * @throws BackendError `locked` if a writer has the root open.
 */
export async function lockRootToRead(root: string): Promise<() => Promise<void>> {
  const descriptors: number[] = [];
  try {
    // A writer holds both, and a backup may lack the lock file.
    for (const name of [lockFile, metaFile]) {
      const path = join(root, name);
      const descriptor = await openToHold(path, readFlags, ["ENOENT", "EACCES"]);
      if (descriptor === undefined) continue;
      descriptors.push(descriptor);
      if (tryLockFile(descriptor, path, { shared: true })) continue;
      const identity = identityOf(await promisify(fstat)(descriptor, { bigint: true }));
      throw await heldError(root, descriptor, identity);
    }
  } catch (error) {
    await closeAll(descriptors);
    throw error;
  }
  return () => closeAll(descriptors.splice(0));
}

async function openOrMake(path: string, root: string): Promise<number> {
  try {
    return await openFile(path, openFlags);
  } catch (error) {
    if (errnoOf(error) !== "ENOENT") throw error;
  }
  try {
    const flags = openFlags | constants.O_CREAT | constants.O_EXCL;
    const made = await openFile(path, flags, modesOf(root).file);
    giveToOwner({ path, descriptor: made }, otherOwnerOf(root));
    return made;
  } catch (error) {
    if (errnoOf(error) !== "EEXIST") throw error;
    return openFile(path, openFlags);
  }
}

async function closeAll(descriptors: readonly number[]): Promise<void> {
  // Close the lock file last, so that its next holder finds the other files unlocked.
  for (const descriptor of descriptors.toReversed()) await closeFile(descriptor);
}

/** @param tolerated The errors for which it returns undefined. */
async function openToHold(
  path: string,
  flags: number,
  tolerated: readonly string[],
): Promise<number | undefined> {
  try {
    return await openFile(path, flags);
  } catch (error) {
    if (tolerated.includes(errnoOf(error) ?? "")) return undefined;
    throw fsError(error, `open ${path}`);
  }
}

function openElsewhere(root: string): BackendError {
  return new BackendError(
    "locked",
    `the store ${root} is already open, and its ${lockFile} file was moved away; close the other handle first`,
  );
}

/** Takes the lock and returns the entry that it added to {@link heldHere}. */
async function takeLock(descriptor: number, path: string, root: string): Promise<HeldFile> {
  const opened = await promisify(fstat)(descriptor, { bigint: true });
  if (!opened.isFile())
    throw new BackendError("conflict", `the lock file ${path} is not a regular file`);
  const identity = identityOf(opened);
  if (!tryLockFile(descriptor, path)) throw await heldError(root, descriptor, identity);
  await assertStillNamed(descriptor, path);
  const held: HeldFile = { identity };
  heldHere.add(held);
  held.replaced = await writeHolder(descriptor, `${process.pid}\n`);
  return held;
}

async function heldError(
  root: string,
  descriptor: number,
  identity: string,
): Promise<BackendError> {
  const holder = describeHolder(identity, await readHolder(descriptor));
  return new BackendError("locked", `the store ${root} is open in ${holder}`);
}

function tryLockFile(
  descriptor: number,
  path: string,
  options?: { readonly shared: boolean },
): boolean {
  try {
    return tryLock(descriptor, import.meta.url, options);
  } catch (error) {
    throw fsError(error, `lock ${path}`);
  }
}

/**
 * Checks that the locked file is still the one at `path`. Otherwise the lock excludes no other
 * process.
 */
async function assertStillNamed(descriptor: number, path: string): Promise<void> {
  const opened = await promisify(fstat)(descriptor, { bigint: true });
  const named = await promisify(lstat)(path, { bigint: true }).catch((error: unknown) => {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw fsError(error, `stat the lock file ${path}`);
  });
  if (named?.dev !== opened.dev || named.ino !== opened.ino) {
    throw new BackendError(
      "locked",
      `the lock file ${path} was replaced while it was being locked`,
    );
  }
}

const holderPattern = /^([0-9]{1,10})\n$/;

/** The process id recorded in the lock file, if any. */
async function readHolder(descriptor: number): Promise<string | undefined> {
  return holderPattern.exec(await readStart(descriptor).catch(() => ""))?.[1];
}

/**
 * Describes the holder. A matching pid alone does not mean this process: containers reuse pids and
 * threads share them.
 */
function describeHolder(identity: string, holder: string | undefined): string {
  if ([...heldHere].some((held) => held.identity === identity))
    return `this process (${process.pid}), by another handle`;
  if (holder === undefined) return "another process";
  if (holder !== String(process.pid)) return `process ${holder}`;
  return `another thread or container that also has pid ${holder}`;
}

/**
 * Records a pid for {@link readHolder}, and returns the text that it has replaced. Failures are
 * ignored, because the lock works without it.
 */
async function writeHolder(descriptor: number, text: string): Promise<string | undefined> {
  try {
    const found = await readStart(descriptor);
    if (found !== "" && !holderPattern.test(found)) return undefined; // foreign content
    // Truncate only when needed: ext4 flushes a truncated file on close.
    if (found !== "") await promisify(ftruncate)(descriptor, 0);
    await promisify(write)(descriptor, new TextEncoder().encode(text), 0, undefined, 0);
    return found;
  } catch {
    return undefined;
  }
}

async function readStart(descriptor: number): Promise<string> {
  const bytes = new Uint8Array(16);
  const { bytesRead } = await promisify(read)(descriptor, bytes, 0, bytes.length, 0);
  return new TextDecoder().decode(bytes.subarray(0, bytesRead));
}
