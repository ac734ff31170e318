/** A move ends with a delete. In some systems, such as a cluster, that deletes dependents too. */

import {
  BackendError,
  formatReference,
  type KeptResource,
  managedBy,
  referenceKey,
  type StoreBackend,
} from "@engenho/sdk";
import { asMovePlan, checkKept } from "@engenho/sdk/internal";
import type { Misplaced } from "./misplaced.ts";
import { isContainer } from "./move-order.ts";
import { contentOf } from "./part-content.ts";

/** Whether a delete in this resource's source can remove other resources. */
export function mayCascade({ from }: Misplaced): boolean {
  return from.wouldKeep !== undefined;
}

/**
 * Resolves to a `conflict` if deleting these resources could remove one that is not among them, or
 * destroy a disk.
 */
export async function cascadeError(
  part: StoreBackend,
  leaving: readonly Misplaced[],
): Promise<BackendError | undefined> {
  const container = leaving.find(
    ({ ref }) => isContainer(ref) && managedBy(part.capabilities, ref.kind) === "objects",
  );
  const [kept] = container === undefined ? await keptBy(part, leaving) : [];
  const ref = (container ?? kept)?.ref;
  if (ref === undefined) return undefined;
  const problem = `${formatReference(ref)} cannot be moved out of ${part.name}, because deleting it there could delete other objects`;
  const detail = kept === undefined ? "" : ` (${kept.reason})`;
  const reason = `${problem}${detail}: route ${ref.kind} to ${part.name}`;
  return new BackendError("conflict", reason, { verb: "open", ref });
}

/** Leaves out each resource whose delete could remove one that is not among these. */
export async function withoutOwners(moving: readonly Misplaced[]): Promise<readonly Misplaced[]> {
  const owners = new Set<Misplaced>();
  for (const [part, leaving] of Map.groupBy(moving, ({ from }) => from)) {
    const kept = new Set((await keptBy(part, leaving)).map(({ ref }) => referenceKey(ref)));
    for (const one of leaving) if (kept.has(referenceKey(one.ref))) owners.add(one);
  }
  return moving.filter((one) => !owners.has(one));
}

/** Those of the resources whose delete could remove one that is not among them. */
export async function keptBy(
  part: StoreBackend,
  leaving: readonly Misplaced[],
): Promise<readonly KeptResource[]> {
  if (part.wouldKeep === undefined) return [];
  const removing = leaving.map(({ ref }) => ref);
  const keys = new Set(removing.map(referenceKey));
  const staying = (await contentOf(part, [])).entries
    .map(({ ref }) => ref)
    .filter((ref) => !keys.has(referenceKey(ref)));
  return checkKept((await part.wouldKeep(asMovePlan({ removing, staying }))) ?? []);
}
