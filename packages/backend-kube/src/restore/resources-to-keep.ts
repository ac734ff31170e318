/** Finds the resources that a restore must not remove, because the cluster would delete other objects with them. */

import { BackendError, formatReference, referenceKey } from "@engenho/sdk";
import type { KeptResource, RemovalPlan, ResourceRef } from "@engenho/sdk";
import { definitionKind } from "../api/served-kinds.ts";
import { placesOf } from "../objects/owners.ts";
import type { KnownObject } from "../objects/read-object.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";
import { type Inspection, reasonToKeepDefinition, reasonToKeepNamespace } from "./contents.ts";

interface Context {
  readonly sources: Sources;
  readonly parts: StoreParts;
  readonly signal: AbortSignal | undefined;
}

/** Implements `Driver.mustKeep`. */
export async function resourcesToKeep(
  candidates: readonly ResourceRef[],
  plan: RemovalPlan,
  { sources, parts, signal }: Context,
): Promise<KeptResource[]> {
  const leaving = new Set(plan.removing.map(referenceKey));
  const staying = [...plan.staying];
  const reasons = new Map<string, string>();
  const keep = (ref: ResourceRef, reason: string): void => {
    leaving.delete(referenceKey(ref));
    staying.push(ref);
    reasons.set(referenceKey(ref), reason);
  };
  const dependents = sources.all
    .flatMap((source) => [...source.objects])
    .filter(({ needs }) => needs.length > 0);
  keepOwners(dependents, leaving, keep);
  // A Namespace or definition with an owner is inspected early: removing the owner would delete it too.
  const inspection: Inspection = { discovery: sources.discovery, parts, leaving, staying, signal };
  for (const ref of [...candidates, ...dependents.map((each) => each.ref)]) {
    if (!leaving.has(referenceKey(ref))) continue;
    const reason = await reasonToKeep(ref, inspection);
    if (reason !== undefined) keep(ref, reason);
  }
  keepOwners(dependents, leaving, keep);
  return candidates.flatMap((ref) => {
    const reason = reasons.get(referenceKey(ref));
    return reason === undefined ? [] : [{ ref, reason }];
  });
}

/** Keeps every direct or indirect owner of an object that stays. */
function keepOwners(
  dependents: readonly KnownObject[],
  leaving: ReadonlySet<string>,
  keep: (ref: ResourceRef, reason: string) => void,
): void {
  let sizeBefore: number;
  do {
    sizeBefore = leaving.size;
    for (const { ref, needs } of dependents) {
      if (leaving.has(referenceKey(ref))) continue;
      for (const owner of needs.flatMap((each) => placesOf(each, ref))) {
        if (leaving.has(referenceKey(owner)))
          keep(owner, `the cluster would delete ${formatReference(ref)} with it`);
      }
    }
  } while (leaving.size < sizeBefore);
}

async function reasonToKeep(ref: ResourceRef, inspection: Inspection): Promise<string | undefined> {
  try {
    if (ref.kind === "Namespace") return await reasonToKeepNamespace(ref.name, inspection);
    if (ref.kind === definitionKind) return await reasonToKeepDefinition(ref.name, inspection);
    return undefined;
  } catch (error) {
    if (!BackendError.is(error) || error.code === "closed") throw error;
    return `it may still hold objects, which cannot be listed: ${error.reason}`;
  }
}
