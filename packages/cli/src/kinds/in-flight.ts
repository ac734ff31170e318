/** Overlaps the requests for many objects, with the result and the output of one at a time. */

import type { Terminal } from "../command.ts";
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
  /** Never rejects. Undefined if the step has failed, or was not run. */
  readonly report: Promise<Report | undefined>;
}

/**
 * Runs each step after the earlier ones that it is related to, and reports in the order of the
 * steps. After a failure or Ctrl-C it starts no more, and first reports those in flight.
 */
export async function runInFlight(
  steps: Iterable<Step>,
  { delaySignals }: Pick<Terminal, "delaySignals">,
): Promise<void> {
  await (delaySignals?.((interruption) => runUntil(steps, interruption)) ?? runUntil(steps));
}

async function runUntil(steps: Iterable<Step>, interruption?: AbortSignal): Promise<void> {
  const started: Started[] = [];
  const failures: unknown[] = [];
  const isStopped = (): boolean => failures.length > 0 || interruption?.aborted === true;
  const runAfter = async (earlier: readonly Started[], step: Step): Promise<Report | undefined> => {
    for (const { report } of earlier) await report;
    try {
      return isStopped() ? undefined : await step.run();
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
    if (isStopped()) break;
    const earlier = started.filter((other) => areRelated(other.footprint, footprint));
    started.push({ footprint, report: runAfter(earlier, step) });
  }
  await reportAll();
  if (failures.length > 0) throw failures[0];
}
