/** Shared helpers for the change stream tests. */

import type { FeedEvent, StoreBackend, WatchEvent } from "@engenho/sdk";
import { settle } from "../support.ts";
import type { Stage, SystemDriver } from "./shared-system.ts";

/** Makes the driver fail at this stage until the returned function is called. */
export function broken(
  driver: SystemDriver,
  where: Stage,
  error: Error = new Error("no connection"),
): () => void {
  driver.at = (stage) => {
    if (stage === where || (where === "event" && stage === "connect")) throw error;
  };
  return () => void (driver.at = () => {});
}

/** Opens a watch and returns a function that reads its next event. */
export async function eventsOf(
  backend: StoreBackend,
): Promise<() => Promise<WatchEvent | undefined>> {
  const watch = await backend.watch("Job", undefined, "native");
  const events = watch[Symbol.asyncIterator]();
  return async () => (await events.next()).value;
}

/** Waits for a condition that needs many turns but no clock time. */
export async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await settle();
}

/** A stream that yields one gap and takes a turn to clean up. */
export async function* gap(
  reason = "compacted",
  details: { readonly isOtherHistory?: boolean } = {},
): AsyncGenerator<FeedEvent> {
  try {
    yield { type: "gap", reason, ...details };
  } finally {
    await new Promise((resolve) => setImmediate(resolve));
  }
}

const nothing: readonly FeedEvent[] = [];

/** A stream that yields nothing, and ends or fails with this promise. */
export async function* nothingUntil(done: Promise<unknown>): AsyncGenerator<FeedEvent> {
  await done;
  yield* nothing;
}

/** A stream that yields nothing and ends when the signal is aborted. */
export function silence(signal: AbortSignal): AsyncGenerator<FeedEvent> {
  return nothingUntil(new Promise((resolve) => signal.addEventListener("abort", resolve)));
}

/** A stream that yields these events and then stays idle. */
export async function* yielding(
  events: readonly FeedEvent[],
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  yield* events;
  yield* silence(signal);
}
