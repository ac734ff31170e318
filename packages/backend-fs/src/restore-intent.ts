/**
 * Atomic restore: stage the new files, commit by renaming an intent file, then roll forward
 * idempotently.
 */

import { access, constants } from "node:fs/promises";
import { join, posix } from "node:path";
import { BackendError, type StoreFailedError } from "@engenho/sdk";
import { mapLimited } from "@engenho/sdk/internal";
import type { NewFile } from "./commit/job.ts";
import type { DurableTree } from "./durable-tree.ts";
import { errnoOf } from "./errno.ts";
import { fsError } from "./fs-error.ts";
import { isTreePath, restoreDirectory } from "./internal-directories.ts";
import { readRegularFile } from "./read-regular-file.ts";

/** This file exists from the commit of a restore until its completion. */
export const intentFile: string = `${restoreDirectory}/intent.json`;
const uncommittedIntentFile = `${intentFile}.tmp`;
const intentVersion = 1;
const maxIntentBytes = 1024 ** 3;
const filesAtOnce = 16;

/** The steps of a committed restore. Paths are relative to the root and use `/`. */
export interface RestoreIntent {
  readonly version: typeof intentVersion;
  /** The destination of each staged file, indexed by its number. */
  readonly put: readonly string[];
  readonly remove: readonly string[];
}

/**
 * Atomically replaces the store's files with `files`. After a crash, the next open sees the old or
 * the new state.
 *
 * @param managed The paths of all files that belong to the store now. Other files are not touched.
 * @throws BackendError if nothing was changed, or StoreFailedError if the restore was already
 *   committed.
 */
export async function replaceTree(
  tree: DurableTree,
  files: readonly NewFile[],
  managed: Iterable<string>,
): Promise<void> {
  const put = files.map(({ path }) => path);
  const kept = new Set(put);
  const remove = [...managed].filter((path) => !kept.has(path));
  const intent: RestoreIntent = { version: intentVersion, put, remove };
  await checkTargets(tree, intent);
  try {
    // Create directories before the commit, so that a full disk fails the restore and not the
    // store.
    await tree.makeParents(put);
    await stage(tree, files, intent);
    await commit(tree);
  } catch (error) {
    if (await tree.hasFile(intentFile).catch(() => true)) throw failedAfterCommit(tree, error);
    await discardStaged(tree);
    throw error;
  }
  try {
    await rollForward(tree, intent);
  } catch (error) {
    throw failedAfterCommit(tree, error);
  }
}

/** Finishes a committed restore left by a previous process, or discards an uncommitted one. */
export async function recoverRestore(tree: DurableTree): Promise<void> {
  if (!(await tree.hasDirectory(restoreDirectory))) return;
  const intent = await readIntent(tree);
  if (intent === undefined) return tree.removeDirectory(restoreDirectory);
  try {
    // The previous process may have crashed before the intent was durable. Losing it now would
    // leave half a restore.
    await tree.syncDirectories([restoreDirectory, "."]);
    await rollForward(tree, intent);
  } catch (error) {
    throw withAdvice(tree, error);
  }
}

/** The error that would stop this user from finishing a committed restore, or undefined. */
export async function refusedRestore(
  tree: DurableTree,
  intent: RestoreIntent,
): Promise<BackendError | undefined> {
  try {
    await checkTargets(tree, intent);
    return undefined;
  } catch (error) {
    return withAdvice(tree, fsError(error, `finish the restore in ${tree.root}`));
  }
}

/**
 * Explains that the restore resumes once the error is fixed. `corrupt` errors carry their own
 * advice.
 */
function withAdvice<T>(tree: DurableTree, error: T): T | BackendError {
  if (!BackendError.is(error) || error.code === "corrupt") return error;
  const { code, reason, outcome, cause } = error;
  const restore = `this blocks a committed restore (${tree.absolute(intentFile)})`;
  const advice = "fix it and reopen the store to finish the restore";
  return new BackendError(code, `${reason}; ${restore}: ${advice}`, { outcome, cause });
}

/** Checks for blocked paths and missing permissions while the restore can still be refused. */
async function checkTargets(tree: DurableTree, intent: RestoreIntent): Promise<void> {
  const directories = new Map<string, boolean>();
  const device = await deviceOf(tree, ".");
  for (const path of [...intent.put, ...intent.remove]) {
    const directory = posix.dirname(path);
    let exists = directories.get(directory);
    if (exists === undefined) {
      exists = await tree.hasDirectory(directory);
      directories.set(directory, exists);
      if (exists) await checkWritable(tree.absolute(directory));
      if ((await deviceOf(tree, directory)) !== device) throw elsewhere(tree, directory);
    }
    if (exists) await tree.hasFile(path);
  }
}

async function checkWritable(directory: string): Promise<void> {
  try {
    await access(directory, constants.W_OK | constants.X_OK);
  } catch (error) {
    throw fsError(error, `write in the directory ${directory}`);
  }
}

/** The device of a directory, or of its nearest existing ancestor. */
async function deviceOf(tree: DurableTree, directory: string): Promise<string | undefined> {
  const identity = await tree.identify(directory);
  if (identity === undefined && directory !== ".") return deviceOf(tree, posix.dirname(directory));
  return identity?.split(":")[0];
}

function elsewhere(tree: DurableTree, directory: string): BackendError {
  const what = `the directory ${tree.absolute(directory)} is on a different filesystem from the root`;
  const reason = `${what}: a restore cannot move files there; unmount what is mounted in the root`;
  return new BackendError("unsupported", reason, { outcome: "none" });
}

/** Durably writes the staged files, and the intent under a temporary name. */
async function stage(
  tree: DurableTree,
  files: readonly NewFile[],
  intent: RestoreIntent,
): Promise<void> {
  await tree.clearDirectory(restoreDirectory);
  const staged = files.map(({ path, ...file }, number) => ({
    ...file,
    path: stagedFile(number),
    purpose: path,
  }));
  await tree.createFiles(staged);
  const decision = new TextEncoder().encode(JSON.stringify(intent));
  await tree.createFiles([{ path: uncommittedIntentFile, bytes: decision }]);
  // The staged files and their directory must be durable before the intent can appear.
  await tree.syncDirectories([restoreDirectory, "."]);
}

/** The commit point of a restore. */
async function commit(tree: DurableTree): Promise<void> {
  await tree.moveFile(uncommittedIntentFile, intentFile);
}

/**
 * Carries out the intent. It is idempotent: a missing staged file has already been moved into
 * place.
 */
async function rollForward(tree: DurableTree, intent: RestoreIntent): Promise<void> {
  await tree.makeParents(intent.put);
  const touched = new Set<string>();
  await mapLimited(intent.put, filesAtOnce, async (path, number) => {
    const moved = await tree.renameIfThere(stagedFile(number), path);
    if (!moved && !(await tree.hasFile(path)))
      throw damagedIntent(tree.absolute(stagedFile(number)));
    touched.add(posix.dirname(path));
  });
  await tree.syncDirectories(touched);
  await tree.removeFiles(intent.remove);
  // Remove the intent durably before any later write, which a repeated roll-forward would undo.
  await tree.removeFiles([intentFile]);
  await discardStaged(tree);
}

/**
 * Staged files without an intent are garbage. If removing them fails, the next open tries again.
 */
async function discardStaged(tree: DurableTree): Promise<void> {
  await tree.removeDirectory(restoreDirectory).catch(() => undefined);
}

function stagedFile(number: number): string {
  return `${restoreDirectory}/${number}`;
}

/**
 * Reads the intent of a committed restore, or returns undefined if there is none.
 *
 * @throws BackendError `corrupt`.
 */
export async function readIntent(tree: DurableTree): Promise<RestoreIntent | undefined> {
  const path = join(tree.root, intentFile);
  let bytes: Uint8Array;
  try {
    ({ bytes } = await readRegularFile(path, maxIntentBytes));
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw fsError(error, `read ${path}`);
  }
  try {
    const intent: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
    if (isIntent(intent)) return intent;
  } catch (error) {
    throw damagedIntent(path, error);
  }
  throw damagedIntent(path);
}

function isIntent(value: unknown): value is RestoreIntent {
  if (typeof value !== "object" || value === null) return false;
  const { version, put, remove } = value as Partial<Record<keyof RestoreIntent, unknown>>;
  if (version !== intentVersion || !Array.isArray(put) || !Array.isArray(remove)) return false;
  const paths: readonly unknown[] = [...put, ...remove];
  return paths.every(isTreePath) && new Set(paths).size === paths.length;
}

function damagedIntent(path: string, cause?: unknown): BackendError {
  const advice =
    "a committed restore cannot be finished; repair the file or restore a snapshot into a new directory";
  return new BackendError("corrupt", `${path} is missing or corrupt: ${advice}`, { cause });
}

function failedAfterCommit(tree: DurableTree, error: unknown): StoreFailedError {
  const reason = error instanceof Error ? error.message : String(error);
  return tree.fail(
    `the restore was committed but not finished; reopen the store to finish it: ${reason}`,
    error,
  );
}
