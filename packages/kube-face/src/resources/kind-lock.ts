/**
 * A lock on a kind, for a write that depends on all its other objects. A store can only make a
 * write conditional on the object itself, so servers that share one take turns through a Lease.
 */

import { randomInt, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type ResourceRef, type Revision } from "@engenho/sdk";
import { capabilitiesFor } from "@engenho/sdk/internal";
import { builtInKind } from "../kinds/built-in-kinds.ts";
import type { Kind } from "../kinds/kind.ts";
import type { ObjectStore } from "./object-store.ts";

const leaseKind = builtInKind("Lease");
const leaseNamespace = "kube-system";
/** A Lease that stays the same for this long is taken over. Each server uses only its own clock. */
const leaseMs = 15_000;
/**
 * The holder sends no write after this time, which leaves the rest for a write that is in flight.
 */
const holdMs = 10_000;
/** Writes that wait for each other use one Lease for this long. Then other servers get a chance. */
const shareMs = 1_000;
const longestPauseMs = 50;
/** kube-apiserver's request timeout. */
const waitMs = 60_000;

interface Held {
  readonly revision: Revision;
  readonly expiry: AbortSignal;
  /** The value of `performance.now()` when it was requested. */
  readonly since: number;
}

/** This server's tasks for the lock of one kind. */
interface Turns {
  waiting: number;
  /** The Lease that a task has left to the next one. */
  handedOver?: Held | undefined;
  /** Set if the last Lease was released although tasks were waiting for it. */
  mustYield?: boolean;
}

const turnsByStore = new WeakMap<ObjectStore, Map<string, Turns>>();

/**
 * @param task Must pass the signal to its write. It is aborted before the lock is lost.
 * @throws BackendError
 */
export function withKindLock<Result>(
  store: ObjectStore,
  kind: Kind,
  task: (expiry: AbortSignal | undefined) => Promise<Result>,
): Promise<Result> {
  const turns = turnsByStore
    .getOrInsertComputed(store, () => new Map())
    .getOrInsert(kind.plural, { waiting: 0 });
  turns.waiting++;
  return store.queue.run(`lock ${kind.plural}`, async () => {
    turns.waiting--;
    const { backend } = store;
    const ref = { kind: leaseKind.kind, namespace: leaseNamespace, name: `engenho-${kind.plural}` };
    if (!needsLease(store, ref)) return task(undefined);
    // Other servers poll, and would rarely hit the moment between a release and the next request.
    if (turns.mustYield === true) await sleep(longestPauseMs);
    turns.mustYield = false;
    const held = turns.handedOver ?? (await acquire(store, ref));
    turns.handedOver = undefined;
    try {
      return await task(held.expiry);
    } finally {
      if (turns.waiting > 0 && performance.now() - held.since < shareMs) turns.handedOver = held;
      else {
        turns.mustYield = turns.waiting > 0;
        // If this fails, the Lease expires.
        await backend.delete(ref, { ifRevision: held.revision }).catch(() => {});
      }
    }
  });
}

/** A mix with a local part is `exclusive`, but another host can still use its shared parts. */
function needsLease(store: ObjectStore, lease: ResourceRef): boolean {
  return (
    capabilitiesFor(store.backend, lease).sharing === "shared" &&
    store.supports(leaseKind) &&
    store.simulates(leaseKind, leaseNamespace) &&
    (["create", "replace", "delete"] as const).every((write) =>
      store.preconditionsOf(leaseKind).includes(write),
    )
  );
}

async function acquire(store: ObjectStore, ref: ResourceRef): Promise<Held> {
  const lease = {
    apiVersion: "coordination.k8s.io/v1",
    kind: ref.kind,
    metadata: { name: ref.name, namespace: ref.namespace },
    spec: { holderIdentity: randomUUID(), leaseDurationSeconds: leaseMs / 1_000 },
  };
  const body = Buffer.from(JSON.stringify(lease));
  let seen: { readonly revision: Revision; readonly at: number } | undefined;
  for (const deadline = performance.now() + waitMs; performance.now() < deadline;) {
    const ifRevision =
      seen !== undefined && performance.now() - seen.at >= leaseMs ? seen.revision : "absent";
    const expiry = AbortSignal.timeout(holdMs);
    const since = performance.now();
    try {
      const { revision } = await store.backend.apply("json", body, { ifRevision });
      return { revision, expiry, since };
    } catch (error) {
      if (!BackendError.is(error, "conflict")) throw error;
    }
    const revision = await revisionOf(store, ref);
    if (revision === undefined) seen = undefined;
    else if (revision !== seen?.revision) seen = { revision, at: performance.now() };
    await sleep(randomInt(longestPauseMs));
  }
  const reason = `other servers kept the Lease ${ref.namespace}/${ref.name}, and nothing was written: try again`;
  throw new BackendError("timeout", reason, { outcome: "none" });
}

async function revisionOf(store: ObjectStore, ref: ResourceRef): Promise<Revision | undefined> {
  const { backend } = store;
  try {
    return (await backend.get(ref, store.cheapestFormatOf(leaseKind))).revision;
  } catch (error) {
    // No server holds a damaged Lease, and it has nothing worth keeping.
    if (BackendError.is(error, "corrupt")) await backend.delete(ref).catch(() => {});
    else if (!BackendError.is(error, "not_found")) throw error;
    return undefined;
  }
}
