/**
 * Ends a round: after the writers have stopped, waits for every watch to reach the store's final
 * state.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { HistoryRecorder, ShownResource } from "@engenho/conformance";
import type { StoreBackend } from "@engenho/sdk";
import type { WatchObserver } from "./watch-observer.ts";
import { writtenKind } from "./written-kind.ts";

/** How long the watches get to reach the final state. */
const SETTLE_MS = 60_000;

/**
 * Returns the store's contents once all watches agree with them. It lists repeatedly, because an
 * indeterminate write can land late.
 */
export async function settled(
  backend: StoreBackend,
  recorder: HistoryRecorder,
  concerns: (resource: string) => boolean,
  observers: readonly WatchObserver[],
): Promise<readonly ShownResource[]> {
  const { kind, format } = writtenKind(backend);
  let there: readonly ShownResource[] = [];
  const isKnown = ({ known }: WatchObserver): boolean =>
    known.size === there.length &&
    there.every(({ resource, revision }) => known.get(resource)?.revision === revision);
  const deadline = performance.now() + SETTLE_MS;
  do {
    const { items, cursor } = await backend.list(kind, undefined, format);
    there = items.flatMap((resource) => {
      const shown = recorder.observe(backend, { type: "added", resource, cursor });
      return "resource" in shown && concerns(shown.resource) ? [shown] : [];
    });
    await sleep(100);
  } while (!observers.every(isKnown) && performance.now() < deadline);
  return there;
}

/** Deletes all resources, including late writes of earlier rounds. */
export async function clear(backend: StoreBackend): Promise<void> {
  const { kind, format } = writtenKind(backend);
  const { items } = await backend.list(kind, undefined, format);
  for (const { ref } of items) await backend.delete(ref).catch(() => {}); // The next round tries again.
}
