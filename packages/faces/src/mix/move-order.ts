/** The order of a move. It is that of the snapshots, except where a cluster would lose data. */

import { decodeEnvelope, readYaml, type ResourceRef, writeJson } from "@engenho/sdk";
import type { Misplaced } from "./misplaced.ts";

interface Owner extends Pick<ResourceRef, "kind" | "name"> {
  /** Whether the dependent is a token of this ServiceAccount. */
  readonly isOfToken: boolean;
}

interface Link {
  readonly owner: Misplaced;
  readonly dependent: Misplaced;
  readonly isOfToken: boolean;
}

/** A cluster deletes a token Secret as soon as the account in this annotation is missing. */
const accountAnnotation = "kubernetes.io/service-account.name";

/** An operator creates those that it does not find, with a new password or an empty volume. */
const dataKinds: ReadonlySet<string> = new Set([
  "ConfigMap",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "Secret",
]);

/**
 * Puts containers first, a ServiceAccount before its tokens, and data before custom resources.
 * Other owners keep their places, because their controllers too would replace a missing dependent.
 */
export function inCopyOrder(misplaced: readonly Misplaced[]): readonly Misplaced[] {
  const accounts = linksIn(misplaced).filter(({ isOfToken }) => isOfToken);
  const byDependent = Map.groupBy(accounts, ({ dependent }) => dependent);
  const sorted = misplaced.toSorted(
    (a, b) => Number(isContainer(b.ref)) - Number(isContainer(a.ref)),
  );
  const firstCustom = sorted.find(({ ref }) => ref.kind.includes("."));
  return sortedAfter(sorted, (one) =>
    one === firstCustom
      ? sorted.filter(({ ref }) => dataKinds.has(ref.kind))
      : byDependent.get(one)?.map(({ owner }) => owner),
  );
}

/**
 * Puts dependents before their owners. A garbage collector would otherwise edit or delete them
 * later, even after the move has been taken back.
 */
export function inDeleteOrder(leaving: readonly Misplaced[]): readonly Misplaced[] {
  const pairs = linksIn(leaving).flatMap(({ owner, dependent, isOfToken }) => {
    // The delete of a claim waits for its owner's Pods.
    if (dependent.ref.kind === "PersistentVolumeClaim") return [];
    // The delete of a token makes the cluster edit its account.
    if (isOfToken) return { earlier: owner, later: dependent };
    return { earlier: dependent, later: owner };
  });
  const byLater = Map.groupBy(pairs, ({ later }) => later);
  // The delete of a volume waits for its claim.
  const isVolume = ({ ref }: Misplaced): number => Number(ref.kind === "PersistentVolume");
  const sorted = leaving.toSorted((a, b) => isVolume(a) - isVolume(b));
  return sortedAfter(sorted, (one) => byLater.get(one)?.map(({ earlier }) => earlier));
}

/** Brings forward what must precede each resource. A cycle ends where it was entered. */
function sortedAfter(
  misplaced: readonly Misplaced[],
  predecessorsOf: (one: Misplaced) => readonly Misplaced[] | undefined,
): readonly Misplaced[] {
  const sorted: Misplaced[] = [];
  const visited = new Set<Misplaced>();
  const visit = (one: Misplaced): void => {
    if (visited.has(one)) return;
    visited.add(one);
    predecessorsOf(one)?.forEach(visit);
    sorted.push(one);
  };
  misplaced.forEach(visit);
  return sorted;
}

/** Each pair of an owner and its dependent among these resources. */
export function linksIn(misplaced: readonly Misplaced[]): readonly Link[] {
  const byName = Map.groupBy(misplaced, ({ full }) => nameOf(full, full.namespace));
  return misplaced.flatMap((dependent) =>
    ownersOf(dependent).flatMap(({ isOfToken, ...ref }) =>
      // An owner is in its dependent's namespace, or is cluster-scoped.
      [nameOf(ref, dependent.full.namespace), nameOf(ref)]
        .flatMap((name) => byName.get(name) ?? [])
        .map((owner) => ({ owner, dependent, isOfToken })),
    ),
  );
}

export function isContainer({ kind }: ResourceRef): boolean {
  return kind === "Namespace" || kind === "CustomResourceDefinition";
}

/** Leaves out the group of a custom kind, as the `kind` of an owner reference does. */
export function nameOf({ kind, name }: ResourceRef, namespace = ""): string {
  return `${kind.split(".")[0]}/${namespace}/${name}`;
}

/** The owners that the manifest names, and the account of a token. */
export function ownersOf({ envelope }: Pick<Misplaced, "envelope">): readonly Owner[] {
  const decoder = new TextDecoder();
  try {
    const { payload } = decodeEnvelope(envelope);
    const text = decoder.decode(payload);
    // Few manifests have owners, and searching is much cheaper than parsing.
    if (!text.includes("ownerReferences") && !text.includes(accountAnnotation)) return [];
    const { metadata } = JSON.parse(decoder.decode(writeJson(readYaml(payload))));
    const account = { kind: "ServiceAccount", name: metadata.annotations?.[accountAnnotation] };
    return [...(metadata.ownerReferences ?? []), account]
      .filter(({ kind, name }) => typeof kind === "string" && typeof name === "string")
      .map(({ kind, name }) => ({
        kind,
        name,
        isOfToken: kind === account.kind && name === account.name,
      }));
  } catch {
    // A payload may be in another format, or not be a manifest.
    return [];
  }
}
