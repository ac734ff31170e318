/** Fails a file that leaves a busy loop behind, which would slow the later files. */

import { performance } from "node:perf_hooks";
import { afterAll, vi } from "vitest";

afterAll(async () => {
  const before = performance.nodeTiming.idleTime;
  const check = (): void => {
    if (performance.nodeTiming.idleTime > before) return;
    throw new Error("the event loop is never idle: end the loops of each test in onTestFinished");
  };
  await vi.waitFor(check, { timeout: 30_000, interval: 20 });
});
