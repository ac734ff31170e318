/** Assertions on reads that may lag behind other clients' writes. */

import { AssertionError } from "node:assert";
import type { StoreBackend } from "@engenho/sdk";
import { rejection } from "./assertions.ts";
import { formatDuration } from "../stores/timing/deadline.ts";
import { hitLimit, resultTimeoutMs } from "../stores/timing/result-timeout.ts";
import { unblockedNow } from "../stores/timing/blocked-time.ts";

/**
 * Runs an assertion once if reads are linearizable. Otherwise repeats it until it passes or the
 * time limit expires.
 */
export async function eventually(
  { capabilities }: StoreBackend,
  assertion: () => Promise<void>,
  limitMs: number = resultTimeoutMs(),
): Promise<void> {
  const isLive = capabilities.reads === "linearizable";
  const end = unblockedNow() + limitMs;
  for (let attempts = 0; ; attempts++) {
    const failure = await rejection(assertion());
    if (failure === undefined) return;
    if (isLive || !(failure.value instanceof AssertionError)) throw failure.value;
    // Require a minimum number of attempts, because another check may block the event loop for the
    // whole limit.
    if (unblockedNow() >= end && attempts >= 50)
      hitLimit(`${failure.value.message}, still after ${formatDuration(limitMs)}`, limitMs);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}
