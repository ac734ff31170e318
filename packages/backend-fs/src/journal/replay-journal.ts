/** Replays a leftover journal into the resource files before the store serves anything. */

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { BackendError, nextTurn, StoreFailedError } from "@engenho/sdk";
import type { Change } from "../commit/commit-batch.ts";
import type { DurableTree } from "../durable-tree.ts";
import { fsError } from "../fs-error.ts";
import { readRegularFile } from "../read-regular-file.ts";
import { journalDirectory } from "../internal-directories.ts";
import type { OpenProgress } from "../open-progress.ts";
import { type DecodedSegment, decodingSegment } from "./journal-record.ts";
import { writeFiles } from "./write-files.ts";

/** Decoding this many small records blocks the event loop for a few milliseconds. */
const recordsPerTurn = 500;

/** The number of changes between progress reports. */
const progressStep = 1_000;

/** Far above the largest segment that the journal writes, and below the size limit of a buffer. */
const maxSegmentBytes = 2 ** 31;

/**
 * Writes the journal's changes to their files and removes the journal. It is safe to repeat after
 * an interruption.
 *
 * @param onProgress Receives the number of changes left, at the start and after every 1,000.
 * @throws BackendError `corrupt` if an acknowledged record is corrupt, or the first write error
 *   after all other files have been written.
 */
export async function replayJournal(
  tree: DurableTree,
  onProgress: (progress: OpenProgress) => void = () => {},
): Promise<void> {
  const journal = await readJournal(tree);
  if (journal === undefined) return;
  let replaying = journal.changes.length;
  const report = (): void => onProgress({ found: 0, read: 0, replaying });
  if (replaying > 0) report();
  const failed = await writeFiles(tree, journal.changes, () => {
    if (--replaying % progressStep === 0) report();
  });
  for (const { error } of failed) throw unwritten(tree, error);
  // Remove segments durably, oldest first. If an older one reappeared alone, it would restore
  // overwritten data.
  for (const segment of journal.segments) await tree.removeFiles([segment]);
  await tree.removeDirectory(journalDirectory);
}

/** The content of a leftover journal. */
interface LeftoverJournal {
  /** The paths of its segments. */
  readonly segments: readonly string[];
  /** The latest change to each resource file. */
  readonly changes: readonly Change[];
}

/**
 * Reads a leftover journal, or returns undefined if there is none.
 *
 * @throws BackendError `corrupt` if an acknowledged record is corrupt.
 */
export async function readJournal(tree: DurableTree): Promise<LeftoverJournal | undefined> {
  if (!(await tree.hasDirectory(journalDirectory))) return undefined;
  const names = await listSegments(tree.absolute(journalDirectory));
  const latest = new Map<string, Change>();
  for (const [index, name] of names.entries()) {
    const path = join(tree.absolute(journalDirectory), name);
    const { changes, brokenAt, isTorn } = await decodeInTurns(await readSegment(path));
    // Only the last segment can end in a torn append: earlier segments were acknowledged in full.
    const isLast = index === names.length - 1;
    if (brokenAt !== undefined && !(isTorn && isLast)) throw damaged(tree, path, brokenAt);
    for (const change of changes) note(latest, change);
  }
  const segments = names.map((name) => `${journalDirectory}/${name}`);
  return { segments, changes: [...latest.values()] };
}

async function decodeInTurns(segment: Uint8Array): Promise<DecodedSegment> {
  const decoding = decodingSegment(segment);
  for (let count = 1; ; count++) {
    const step = decoding.next();
    if (step.done) return step.value;
    if (count % recordsPerTurn === 0) await nextTurn();
  }
}

function damaged(tree: DurableTree, path: string, at: number): BackendError {
  const what = `${path} has a corrupt record at byte ${at} that holds an acknowledged write`;
  const advice = `move ${tree.absolute(journalDirectory)} away to open the store without its writes`;
  const other = "restore a snapshot into a new directory";
  return new BackendError("corrupt", `${what}: ${advice}, or ${other}`);
}

function unwritten(tree: DurableTree, error: unknown): BackendError {
  const what = `cannot replay the acknowledged writes in ${tree.absolute(journalDirectory)}`;
  if (error instanceof StoreFailedError)
    return new BackendError("unavailable", `${what}: ${error.message}`, { cause: error });
  const { code, outcome, reason } = BackendError.from(error);
  const advice = code === "no_space" ? "; free space outside the store and open it again" : "";
  return new BackendError(code, `${what}: ${reason}${advice}`, { outcome, cause: error });
}

function note(latest: Map<string, Change>, { put, removes }: Change): void {
  for (const path of removes) latest.set(path, { removes: [path] });
  if (put !== undefined) latest.set(put.path, { put, removes: [] });
}

/** The names of the segments, oldest first. */
async function listSegments(directory: string): Promise<readonly string[]> {
  try {
    return (await readdir(directory)).sort((a, b) => Number(a) - Number(b));
  } catch (error) {
    throw fsError(error, `list ${directory}`);
  }
}

async function readSegment(path: string): Promise<Uint8Array> {
  try {
    return (await readRegularFile(path, maxSegmentBytes)).bytes;
  } catch (error) {
    throw fsError(error, `read ${path}`);
  }
}
