/**
 * A commit is stray if its writer had not noticed that the bucket was put back to an earlier state.
 * It was never acknowledged, so no commit follows from it. It is not removed, because a late
 * removal could hit a later commit with the same key. It holds its position, and changes nothing.
 */

import { createHash } from "node:crypto";
import { Listing } from "./keys.ts";
import { decodeObject } from "./object-codec.ts";
import type { Requests } from "./requests.ts";

/** The id by which the next commit refers to a stray one. */
export function idOfStray(previous: string | undefined, id: string): string {
  return createHash("sha256")
    .update(`${previous ?? ""}${id}`)
    .digest("hex")
    .slice(0, 16);
}

/**
 * Returns the positions of the commits behind a gap in the log. Returns undefined if there is no
 * gap after `position`, or if they are not stray, so that the log is damaged.
 */
export async function straysAfter(
  requests: Requests,
  listing: Listing,
  position: number,
): Promise<readonly number[] | undefined> {
  // A store that has lost its only checkpoint must not pass for an empty one.
  if (position === 0 || listing.reaches(position + 1)) return undefined;
  const commits = listing.numbered.filter((one) => one.isCommit && one.position > position);
  const ids = new Set<string>();
  for (const { key } of commits) {
    const bytes = await requests.get(key);
    if (bytes === undefined) continue;
    const { id, history } = decodeObject(key, bytes);
    if (history.some((one) => ids.has(one))) return undefined;
    ids.add(id);
  }
  return commits.map((one) => one.position);
}

/**
 * Removes a writer's own commit from a store that has been emptied. There it looks like the loss of
 * a checkpoint, so no other writer gets as far as its key.
 */
export async function removeFromEmptyLog(requests: Requests, key: string): Promise<void> {
  if (!new Listing(await requests.list("")).reaches(1)) await requests.remove([key]);
}
