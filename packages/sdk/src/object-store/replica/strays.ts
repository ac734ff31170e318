/**
 * A commit is stray if its writer had not noticed that the bucket was put back to an earlier state.
 * It was never acknowledged, so no commit follows from it. If it is next in the log, it holds its
 * position and changes nothing. It is not removed, because readers may already have passed it.
 */

import { createHash } from "node:crypto";
import { commitKey } from "../layout/keys.ts";

/** The id by which the next commit refers to a stray one. */
export function idOfStray(previous: string | undefined, id: string): string {
  return createHash("sha256")
    .update(`${previous ?? ""}${id}`)
    .digest("hex")
    .slice(0, 16);
}

export function strayWarning(position: number): string {
  return `${commitKey(position)} is ignored, because it does not follow from the commit before it: unless the store was restored from a backup, both have lost their writes, so apply those again`;
}
