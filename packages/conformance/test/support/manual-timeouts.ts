/** Lets a test decide when the suite's timeouts advance. They count the ticks of an interval. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { onTestFinished, vi } from "vitest";
import { blockedMs } from "../../src/stores/timing/blocked-time.ts";

/** The timeout to give a run with this clock. */
export const timeoutMs: number = 30_000;

/** Stops the timeouts until the test ends. Other timers stay real. */
export function useManualTimeouts(): void {
  // This starts an interval that outlives the test.
  blockedMs();
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
}

/** Lets time pass, and gives an expired timeout the turns that it waits before it fails a check. */
export async function pass(milliseconds: number): Promise<void> {
  await nextTurn();
  vi.advanceTimersByTime(milliseconds);
  for (let turn = 0; turn < 250; turn++) await nextTurn();
}

/** Never settles, and makes the running timeout expire. */
export async function hang(): Promise<never> {
  await nextTurn();
  vi.advanceTimersByTime(2 * timeoutMs);
  return await new Promise(() => {});
}
