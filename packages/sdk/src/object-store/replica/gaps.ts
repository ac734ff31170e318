/** A gap is a missing commit before a later one. No write fills it, and no reader passes it. */

import { BackendError } from "../../contract/index.ts";
import { HistoryGuard, type Reader } from "../client/history-guard.ts";
import { commitKey, Listing } from "../layout/keys.ts";
import { decodeObject, type StoredObject } from "../layout/object-codec.ts";
import type { StoredRecord } from "../layout/records.ts";
import type { Requests } from "../client/requests.ts";
import { idOfStray } from "./strays.ts";

/**
 * The log cannot show whether a commit was lost or the later one is stray, so the error names both
 * repairs. Neither deletes anything.
 */
export function gapError(missing: number, later: number): BackendError {
  const laterKey = commitKey(later);
  const isOne = later === missing + 1;
  const gap = isOne
    ? `the object ${commitKey(missing)} is`
    : `the objects ${commitKey(missing)} to ${commitKey(later - 1)} are`;
  const problem = `${gap} missing, although ${laterKey} exists`;
  const ifLost = `put ${isOne ? "it" : "them"} back from a backup, or restore a snapshot into a new store`;
  const ifStray = `only if the objects were restored under a running writer, ${laterKey} is stray: move it out of the store`;
  return new BackendError("corrupt", `${problem}: ${ifLost}; ${ifStray}`);
}

/**
 * A writer creates its commit before it lists the log, so the commit may lie in a gap or behind
 * one. This removes it from there, which leaves the log as the writer found it.
 *
 * @param commit This handle's commit, which has not been acknowledged.
 * @param isStray Whether the log lacks the commit that it was made from. Other writers may pass it
 *   at any time, so it is removed only from behind a gap.
 * @returns Whether it may have been removed.
 */
export async function removeFromGap(
  requests: Requests,
  commit: StoredRecord,
  isStray: boolean,
): Promise<boolean> {
  const { position, id } = commit;
  const listing = new Listing(await requests.list(""));
  // A clean-up removes commits in any order, and a checkpoint stands for them.
  if (listing.floor >= position) return false;
  const mayFillGap = !isStray && listing.last > position;
  if (!mayFillGap && !listing.hasGapBefore(position)) return false;
  const key = commitKey(position);
  // A repeated removal must not hit the commit of another writer.
  const guard = new HistoryGuard(async (reader) => {
    if ((await readCommit(reader, position))?.id !== id) return `${key} is gone`;
    return (await isFollowed(reader, commit)) ? `${key} is part of the log` : undefined;
  });
  try {
    await requests.remove([key], guard);
    return true;
  } catch (error) {
    if (!guard.hasRefused) throw error;
    return BackendError.from(error).outcome !== "none";
  }
}

/** Whether another commit depends on this one, directly or by way of a stray one. */
async function isFollowed(reader: Reader, { position, id }: StoredRecord): Promise<boolean> {
  const next = await readCommit(reader, position + 1);
  if (next === undefined) return false;
  if (next.history.at(-1) === id) return true;
  return (await readCommit(reader, position + 2))?.history.at(-1) === idOfStray(id, next.id);
}

async function readCommit(reader: Reader, position: number): Promise<StoredObject | undefined> {
  const key = commitKey(position);
  const bytes = await reader.get(key);
  return bytes && decodeObject(key, bytes);
}
