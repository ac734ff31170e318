/** A client that reads and writes a store at random while faults are injected. */

import { setTimeout as sleep } from "node:timers/promises";
import type { HistoryRecorder, OperationResult } from "@engenho/conformance";
import type { ResourceRef, Revision, StoreBackend } from "@engenho/sdk";
import type { Gate } from "./gate.ts";
import type { Random } from "./random.ts";

/** The longest pause between two calls. Pauses keep the history small enough to check. */
const LONGEST_PAUSE_MS = 30;

/** A client's store, resources and recorder. */
export interface ClientPlan {
  readonly id: number;
  readonly backend: StoreBackend;
  readonly random: Random;
  readonly gate: Gate;
  readonly recorder: HistoryRecorder;
  readonly refs: readonly [ResourceRef, ...ResourceRef[]];
  /** Called with the result of each write. */
  readonly onWrite: (result: OperationResult) => void;
}

/** Makes one call after another until `isOver` returns true. */
export async function runClient(plan: ClientPlan, isOver: () => boolean): Promise<void> {
  const { random, gate } = plan;
  const seen = new Map<ResourceRef, Revision>();
  for (let turn = 0; !isOver(); turn++) {
    await gate.pass(() => call(plan, turn, seen));
    await sleep(random.below(LONGEST_PAUSE_MS));
  }
}

async function call(
  { id, backend, random, recorder, refs, onWrite }: ClientPlan,
  turn: number,
  seen: Map<ResourceRef, Revision>,
): Promise<void> {
  const ref = random.pick(refs);
  const dice = random.below(100);
  if (dice < 5) return recorder.list(id, backend, refs);
  if (dice < 35) {
    learn(ref, seen, await recorder.get(id, backend, ref));
    return;
  }
  // Each value is unique, so a read identifies the write that it saw.
  const value = dice < 85 ? `c${id}x${turn}` : undefined;
  const result = await recorder.write(id, backend, {
    ref,
    value,
    ifRevision: precondition(random, seen.get(ref), value !== undefined),
  });
  learn(ref, seen, result);
  onWrite(result);
}

function precondition(
  random: Random,
  known: Revision | undefined,
  isApply: boolean,
): Revision | "absent" | undefined {
  if (random.below(2) === 0) return undefined;
  return known ?? (isApply ? "absent" : undefined);
}

/** Remembers the revision in a result, for this client's later preconditions. */
function learn(ref: ResourceRef, seen: Map<ResourceRef, Revision>, result: OperationResult): void {
  if ("revision" in result && result.revision !== undefined)
    seen.set(ref, result.revision as Revision);
  else if (result.type === "not_found" || result.type === "deleted") seen.delete(ref);
}
