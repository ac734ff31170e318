/**
 * A commit is stray if its writer had not noticed that the bucket was put back to an earlier state.
 * It was never acknowledged, so no commit follows from it. If it is next in the log, it holds its
 * position and changes nothing. It is not removed, because readers may already have passed it.
 */

import { createHash } from "node:crypto";

/** The id by which the next commit refers to a stray one. */
export function idOfStray(previous: string | undefined, id: string): string {
  return createHash("sha256")
    .update(`${previous ?? ""}${id}`)
    .digest("hex")
    .slice(0, 16);
}
