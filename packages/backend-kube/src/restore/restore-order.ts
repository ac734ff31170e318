/** The order in which a restore writes objects. It removes them in the opposite order. */

import { referenceKey, type ResourceRef, type StoredEntry } from "@engenho/sdk";
import { definitionKind } from "../api/served-kinds.ts";
import { appliedManifest } from "../objects/applied-manifest.ts";
import { ownersNamedIn, placesOf } from "../objects/owners.ts";

const stages: readonly (readonly string[])[] = [
  // Other objects are inside these, or are instances of them.
  ["Namespace", definitionKind],
  // Admission rejects a Pod without its account or class, and the token controller deletes a Secret
  // without its account. The server looks up a binding's role to prevent privilege escalation.
  [
    "ClusterRole",
    "IngressClass",
    "LimitRange",
    "PriorityClass",
    "Role",
    "RuntimeClass",
    "ServiceAccount",
    "StorageClass",
  ],
  // Workloads read these when they start. A claim without its volume would get a new, empty one.
  ["ClusterRoleBinding", "ConfigMap", "NetworkPolicy", "PersistentVolume", "RoleBinding", "Secret"],
  // A workload's controller or an operator creates those that it does not find.
  ["ControllerRevision", "PersistentVolumeClaim"],
  // Every other kind.
  ["*"],
  // These can reject other objects until their own server runs or their controller has counted
  // usage.
  [
    "APIService",
    "MutatingAdmissionPolicyBinding",
    "MutatingWebhookConfiguration",
    "ResourceQuota",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
  ],
];

const stageByKind = new Map(
  stages.flatMap((kinds, stage) => kinds.map((kind) => [kind, stage] as const)),
);

const workloadStage = stages.findIndex((kinds) => kinds.includes("*"));

/** A dependent follows its owner by this much, which keeps it ahead of the next stage. */
const step = 0.001;

const ranksBySnapshot = new WeakMap<readonly StoredEntry[], Ranks>();

/** Implements `Driver.restoreOrder`. A dependent comes after its owner, whose new uid it needs. */
export function restoreOrder(ref: ResourceRef, restored: readonly StoredEntry[] = []): number {
  return ranksOf(restored).of(ref);
}

/**
 * Implements `Driver.earlyRestoreOrder`. A dependent of a stage before the workloads is also
 * written in that stage, because others need it, and its owner's controller would create a new one.
 * A workload is written only once, or an expired Job would run twice.
 */
export function earlyRestoreOrder(
  ref: ResourceRef,
  restored: readonly StoredEntry[],
): number | undefined {
  const stage = stageOf(ref);
  return stage < workloadStage && restoreOrder(ref, restored) >= stage + 1 ? stage : undefined;
}

/** Whether a resource is among these entries. */
export function isRestored(ref: ResourceRef, restored: readonly StoredEntry[]): boolean {
  return ranksOf(restored).has(ref);
}

/** Makes the restore of these entries write one after another. Call it before `restoreOrder`. */
export function writeAfter(
  restored: readonly StoredEntry[],
  later: ResourceRef,
  earlier: ResourceRef,
): void {
  const { predecessors } = ranksOf(restored);
  predecessors.getOrInsert(referenceKey(later), []).push(earlier);
}

function stageOf({ kind }: ResourceRef): number {
  return stageByKind.get(kind) ?? workloadStage;
}

function ranksOf(restored: readonly StoredEntry[]): Ranks {
  return ranksBySnapshot.getOrInsertComputed(restored, () => new Ranks(restored));
}

class Ranks {
  /** What an entry must follow besides its owners, by key. */
  readonly predecessors = new Map<string, ResourceRef[]>();
  readonly #entries: ReadonlyMap<string, StoredEntry>;
  readonly #ranks = new Map<string, number>();

  constructor(entries: readonly StoredEntry[]) {
    this.#entries = new Map(entries.map((entry) => [referenceKey(entry.ref), entry]));
  }

  has(ref: ResourceRef): boolean {
    return this.#entries.has(referenceKey(ref));
  }

  of(ref: ResourceRef): number {
    const key = referenceKey(ref);
    const known = this.#ranks.get(key);
    if (known !== undefined) return known;
    let rank = stageOf(ref);
    // Set before the owners are visited, so that a cycle of owners ends here.
    this.#ranks.set(key, rank);
    for (const earlier of [...this.#ownersOf(key), ...(this.predecessors.get(key) ?? [])])
      rank = Math.max(rank, this.of(earlier) + step);
    this.#ranks.set(key, rank);
    return rank;
  }

  /** The owners of an entry that are in the snapshot too. */
  #ownersOf(key: string): ResourceRef[] {
    const entry = this.#entries.get(key);
    if (entry === undefined) return [];
    const { buffer, byteOffset, length } = entry.envelope;
    // Few manifests have owners, and searching is much cheaper than parsing.
    if (!Buffer.from(buffer, byteOffset, length).includes("ownerReferences")) return [];
    return ownersNamedIn(appliedManifest(entry))
      .flatMap((owner) => placesOf(owner, entry.ref))
      .filter((owner) => this.has(owner));
  }
}
