/**
 * A part that only keeps data takes every resource of a restore. But if another part runs Pods, the
 * controllers of the served mix would run a finished Job whose manifest does not show its end.
 */

import {
  decodeEnvelope,
  referenceKey,
  type RestoreOptions,
  type SnapshotEntry,
} from "@engenho/sdk";
import { finishedIn, snapshotWithFacts } from "@engenho/sdk/internal";
import { entryOf } from "./kinds.ts";
import { readKind } from "./part-content.ts";
import type { Placement } from "./routing.ts";

export interface PlannedRestore {
  readonly entries: readonly SnapshotEntry[];
  readonly options: RestoreOptions;
}

/** Reports each such Job, and replaces it with what its part has under that name, if anything. */
export async function withoutFinishedJobs(
  placement: Placement,
  { entries, options }: PlannedRestore,
): Promise<PlannedRestore> {
  const { facts = {}, runFinished, onSkipped } = options;
  if (runFinished === true || !facts.finished?.length) return { entries, options };
  const hasFinished = finishedIn(facts);
  const showsFinished = finishedIn({});
  const skipped = entries.filter(
    (entry) => isRunElsewhere(entry, placement) && hasFinished(entry) && !showsFinished(entry),
  );
  const keys = new Set(skipped.map(({ ref }) => referenceKey(ref)));
  const parts = new Set(skipped.map(({ ref }) => placement.partOf(ref)));
  const stored = await Promise.all([...parts].map((part) => readKind(part, "Job")));
  const staying = stored.flat().filter(({ ref }) => keys.has(referenceKey(ref)));
  for (const { ref } of skipped) onSkipped?.(ref);
  // Only its own part knows whether a Job that stays has finished.
  const knownAsFinished = new Set<string>();
  for (const part of new Set(staying.map(({ ref }) => placement.partOf(ref)))) {
    const { facts: own } = await snapshotWithFacts(part);
    for (const ref of own.finished ?? []) knownAsFinished.add(referenceKey(ref));
  }
  const finished = facts.finished.filter(
    (ref) => !keys.has(referenceKey(ref)) || knownAsFinished.has(referenceKey(ref)),
  );
  return {
    entries: [...entries.filter(({ ref }) => !keys.has(referenceKey(ref))), ...staying],
    options: { ...options, facts: { ...facts, finished } },
  };
}

/** Whether it is a Kubernetes Job that one part stores, and whose Pods another would run. */
function isRunElsewhere({ ref, envelope }: SnapshotEntry, placement: Placement): boolean {
  if (ref.kind !== "Job" || placement.partOf(ref).live !== undefined) return false;
  const podPart = placement.partOf({ ...ref, kind: "Pod" });
  const runsPods = podPart.live !== undefined && entryOf(podPart, "Pod") !== undefined;
  return runsPods && decodeEnvelope(envelope).format !== "hcl";
}
