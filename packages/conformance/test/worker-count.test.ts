/** `--workers auto` fits the processors and the memory. */

import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { expect, onTestFinished, test, vi } from "vitest";
import { workerCount } from "../src/cli/worker-count.ts";

const gib = 2 ** 30;
/** What Node reports in a control group without a limit. */
const unlimited = 2 ** 64;

function onMachine(processors: number, memory: number, limit: number): void {
  vi.spyOn(os, "availableParallelism").mockReturnValue(processors);
  vi.spyOn(os, "totalmem").mockReturnValue(memory);
  vi.spyOn(process, "constrainedMemory").mockReturnValue(limit);
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
}

test.each([
  ["a container with 256 MiB", 16, 64 * gib, gib / 4, 1],
  ["a container with 1 GiB", 16, 64 * gib, gib, 1],
  ["a container with 2 GiB", 16, 64 * gib, 2 * gib, 3],
  ["a container with two processors", 2, 64 * gib, 8 * gib, 2],
  ["a small machine", 4, 1.8 * gib, unlimited, 2],
  ["a large machine that reports no limit", 16, 64 * gib, 0, 8],
])("auto on %s", (_, processors, memory, limit, workers) => {
  onMachine(processors, memory, limit);
  expect(workerCount("auto")).toBe(workers);
});

test("a given number is kept, however small the machine is", () => {
  onMachine(1, gib, gib / 4);
  expect(workerCount("12")).toBe(12);
});
