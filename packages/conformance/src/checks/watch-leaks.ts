/** Two ways to leak a watch that no requirement forbids. */

import { getEventListeners } from "node:events";
import type { StoreBackend, WatchOptions } from "@engenho/sdk";
import { waitUntil } from "../stores/timing/deadline.ts";
import { rejection, warn } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";
import { recordWatch, type WatchRecorder } from "./watch-recorder.ts";

/** A backend may keep listeners that all watches of a signal share, so only growth counts. */
export async function warnOfLeftListeners(backend: StoreBackend): Promise<void> {
  const { signal } = new AbortController();
  const listeners = (): number => getEventListeners(signal, "abort").length;
  await (await openWatch(backend, { signal })).close();
  const afterFirst = listeners();
  await (await openWatch(backend, { signal })).close();
  // A listener may be removed only after `close` has resolved.
  await waitUntil(() => listeners() <= afterFirst, 1_000);
  if (listeners() > afterFirst)
    warn(
      "listeners",
      "each closed watch leaves its `abort` listener on the signal, and so stays in memory: remove the listener when the watch ends",
    );
}

export async function warnOfUndisposedWatch(backend: StoreBackend): Promise<void> {
  const before = backend.subscriberCount();
  const recorder = await openWatch(backend);
  const dispose = async (): Promise<void> => recorder.watch[Symbol.asyncDispose]();
  if ((await rejection(dispose())) || backend.subscriberCount() > before)
    warn(
      "dispose",
      "`await using` does not close a watch: make its `[Symbol.asyncDispose]` return `close()`",
    );
  await recorder.close();
}

async function openWatch(backend: StoreBackend, options?: WatchOptions): Promise<WatchRecorder> {
  const { kind, format } = fixturesOf(backend);
  const recorder = await recordWatch(backend, kind, undefined, format, options);
  await recorder.initialState("a watch");
  return recorder;
}
