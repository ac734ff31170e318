/** The order in which a move copies resources. */

import { decodeEnvelope, readYaml, type ResourceRef, writeJson } from "@engenho/sdk";
import type { Misplaced } from "./misplaced.ts";

type Owner = Pick<ResourceRef, "kind" | "name">;

/** A cluster deletes a token Secret as soon as the account in this annotation is missing. */
const accountAnnotation = "kubernetes.io/service-account.name";

/**
 * Puts containers first, and each owner before its dependents. A cluster refuses an object without
 * its container, and cannot link a dependent to an owner that has not arrived.
 */
export function inCopyOrder(misplaced: readonly Misplaced[]): readonly Misplaced[] {
  const byName = Map.groupBy(misplaced, ({ full }) => nameOf(full, full.namespace));
  const ordered = misplaced.filter(({ ref }) => isContainer(ref));
  const visited = new Set(ordered);
  const visit = (one: Misplaced): void => {
    if (visited.has(one)) return;
    visited.add(one);
    for (const owner of ownersOf(one)) {
      // An owner is in its dependent's namespace, or is cluster-scoped.
      const found = byName.get(nameOf(owner, one.full.namespace)) ?? byName.get(nameOf(owner));
      found?.forEach(visit);
    }
    ordered.push(one);
  };
  misplaced.forEach(visit);
  return ordered;
}

export function isContainer({ kind }: ResourceRef): boolean {
  return kind === "Namespace" || kind === "CustomResourceDefinition";
}

/** Leaves out the group of a custom kind, as the `kind` of an owner reference does. */
function nameOf({ kind, name }: Owner, namespace = ""): string {
  return `${kind.split(".")[0]}/${namespace}/${name}`;
}

function ownersOf({ envelope }: Misplaced): readonly Owner[] {
  const decoder = new TextDecoder();
  try {
    const { payload } = decodeEnvelope(envelope);
    const text = decoder.decode(payload);
    // Few manifests have owners, and searching is much cheaper than parsing.
    if (!text.includes("ownerReferences") && !text.includes(accountAnnotation)) return [];
    const { metadata } = JSON.parse(decoder.decode(writeJson(readYaml(payload))));
    const account = { kind: "ServiceAccount", name: metadata.annotations?.[accountAnnotation] };
    return [...(metadata.ownerReferences ?? []), account].filter(
      ({ kind, name }) => typeof kind === "string" && typeof name === "string",
    );
  } catch {
    // A payload may be in another format, or not be a manifest.
    return [];
  }
}
