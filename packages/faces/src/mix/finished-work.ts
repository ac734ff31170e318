/** A move is an apply, so a Job or Pod that has finished would start afresh after it. */

import { BackendError, formatReference, type StoreBackend } from "@engenho/sdk";
import { finishedIn, isWork, snapshotWithFacts } from "@engenho/sdk/internal";
import type { Misplaced } from "./misplaced.ts";

/**
 * Resolves to a `conflict` if one of these resources has finished, and its copy would not show that
 * or would be run.
 *
 * @param leaving The resources of this part that have no copy yet.
 */
export async function finishedWorkError(
  part: StoreBackend,
  leaving: readonly Misplaced[],
): Promise<BackendError | undefined> {
  const work = leaving.filter(({ ref }) => isWork(ref));
  if (work.length === 0) return undefined;
  const { facts } =
    part.capabilities.snapshot === "none" ? { facts: {} } : await snapshotWithFacts(part);
  const hasFinished = finishedIn(facts);
  const showsFinished = finishedIn({});
  // A store that only keeps manifests keeps their status too.
  const finished = work.filter(
    (one) => hasFinished(one) && (one.to.live !== undefined || !showsFinished(one)),
  );
  const [first] = finished;
  if (first === undefined) return undefined;
  const { ref, to } = first;
  const more = finished.length > 1 ? ` (as have ${finished.length - 1} more)` : "";
  const problem = `${formatReference(ref)} has finished${more}, and could run again after a move from ${part.name} to ${to.name}`;
  const fix = `delete what has finished with engenho delete --store ${part.name}, or route ${ref.kind} to ${part.name}`;
  return new BackendError("conflict", `${problem}: ${fix}`, { verb: "open", ref });
}
