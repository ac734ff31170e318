/** Overlaps the requests for many objects, with the result and the output of one at a time. */

import { areRelated, type Footprint } from "./footprint.ts";

/** Enough for a store to batch its writes, and few enough for a slow one to answer in time. */
const maxInFlight = 32;

export interface Step {
  /** Undefined if the step must run alone. */
  readonly footprint: Footprint | undefined;
  /** Sends the requests, and resolves to a function that prints their result. */
  run(): Promise<Report>;
}

export type Report = () => void;

interface Started {
  readonly footprint: Footprint | undefined;
  /** Never rejects. Undefined if the step has failed, or was not run after another's failure. */
  readonly report: Promise<Report | undefined>;
}

/**
 * Runs each step after the earlier ones that it is related to, and reports in the order of the
 * steps. After a failure it starts no more, and rejects once those in flight have been reported.
 */
export async function runInFlight(steps: Iterable<Step>): Promise<void> {
  const started: Started[] = [];
  const failures: unknown[] = [];
  const runAfter = async (earlier: readonly Started[], step: Step): Promise<Report | undefined> => {
    for (const { report } of earlier) await report;
    try {
      return failures.length === 0 ? await step.run() : undefined;
    } catch (error) {
      failures.push(error);
      return undefined;
    }
  };
  const reportAll = async (): Promise<void> => {
    for (const { report } of started.splice(0)) (await report)?.();
  };
  for (const step of steps) {
    const { footprint } = step;
    // Steps that start together share each round trip. One that starts whenever another has ended
    // would need its own.
    if (started.length === maxInFlight) await reportAll();
    if (failures.length > 0) break;
    const earlier = started.filter((other) => areRelated(other.footprint, footprint));
    started.push({ footprint, report: runAfter(earlier, step) });
  }
  await reportAll();
  if (failures.length > 0) throw failures[0];
}
