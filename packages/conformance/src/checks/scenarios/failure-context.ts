/** Adds remarks about the resource that a failure names to its trace. */

import type { ResourceRef } from "@engenho/sdk";
import { type Change, refOf } from "./model.ts";
import { describeReference, mentions } from "./references.ts";
import type { Scenario } from "./scenario.ts";
import { mostSimilar } from "./similar-references.ts";

/**
 * The resource's latest writes and, if the scenario is about collisions, the references that
 * resemble it.
 */
export function failureContext(scenario: Scenario, message: string): readonly string[] {
  const { model, similarReferences } = scenario;
  const keys = [...new Set(model.log)];
  const named = (ref: ResourceRef): boolean => mentions(message, describeReference(ref));
  const similar = similarReferences.find(named);
  const key = keys.find((each) => named(refOf(each)));
  const remarks = similar === undefined ? [] : similarityRemark(similar, keys.map(refOf));
  if (key === undefined) return remarks;
  const writes = model.history(key).filter(({ how }) => how !== "renewed");
  const shown = writes.slice(-4);
  const heading =
    shown.length < writes.length ? `latest ${shown.length} of ${writes.length} writes` : "writes";
  const name = describeReference(refOf(key));
  return [...remarks, `(${heading} of ${name}: ${shown.map(describeChange).join("; ")})`];
}

/** Names two likenesses, because a scenario that was not fully shrunk also has irrelevant ones. */
function similarityRemark(ref: ResourceRef, written: readonly ResourceRef[]): string[] {
  const first = mostSimilar(ref, written);
  if (first === undefined) return [];
  const second = mostSimilar(
    ref,
    written.filter((each) => !first.refs.includes(each)),
  );
  return [first, ...(second === undefined ? [] : [second])].map(({ refs, likeness }) => {
    const names = refs.slice(0, 9).map(describeReference);
    return `(also written, and ${likeness}: ${names.join(", ")})`;
  });
}

function describeChange({ entry, revision, step, how, isCorruption }: Change): string {
  if (isCorruption) return `step ${step} corrupted it`;
  const isUnsure = how === "unsure";
  if (entry === undefined) return `step ${step} ${isUnsure ? "may have deleted" : "deleted"} it`;
  return `step ${step} ${isUnsure ? "may have written" : "wrote"} ${revision === undefined ? "a body" : `revision ${revision}`} (${entry.text})`;
}
