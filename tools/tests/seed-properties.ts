/**
 * Seeds fast-check, so that a property that fails for rare values fails on every run or on none. A
 * test that times out also reports its seed, and the generated case that it was running.
 */

import { performance } from "node:perf_hooks";
import { configureGlobal } from "fast-check";
import { beforeEach } from "vitest";
import { describeCasesSince } from "./running-cases.ts";

configureGlobal({ seed: Number(process.env["SEED"]) });

// This adds no time limit of its own, so no test depends more on the machine's speed.
beforeEach(({ signal }) => {
  const began = performance.now();
  let cases: readonly string[] = [];
  // The test's own hooks run before the function below, and could end the case.
  signal.addEventListener("abort", () => (cases = describeCasesSince(began)));
  return () => {
    if (!signal.aborted) return;
    const settings = `SEED=${process.env["SEED"]} SOAK=${process.env["SOAK"] ?? "false"}`;
    throw new Error([`The test did not end, with ${settings}.`, ...cases].join("\n"));
  };
});
