/**
 * Measures the time from the start of a write to its watch event, on two watches of the same
 * writes.
 */

import type { BenchCase, Contestant, Trial } from "./bench-case.ts";

/** Seconds from each write to its event. */
interface Latencies {
  readonly backend: readonly number[];
  readonly plain: readonly number[];
}

/** Both watches and their shared writer. */
export interface Watched {
  measure(round: number): Promise<Latencies>;
  close(): Promise<void>;
}

/** The two watches to compare. */
export interface LatencyPlan {
  /** The names of the backend's watch and of the plain one. */
  readonly names: { readonly subject: string; readonly floor: string };
  readonly open: (operations: number) => Promise<Watched>;
}

/** One case for each percentile, given as a fraction with its target. */
export function latencyCases(
  plan: LatencyPlan,
  bars: readonly (readonly [part: number, atMost: number])[],
): readonly BenchCase[] {
  return bars.map(([part, atMost]) => ({
    name: `apply to event, 1 client, ${100 * part}th percentile`,
    measures: "seconds",
    operations: { full: 1_000, small: 100, tiny: 5 },
    rounds: { full: 5, small: 3, tiny: 1 },
    ...contestants(plan, part),
    bar: { atMost },
  }));
}

/** The percentile of the values. `part` is a fraction between 0 and 1. */
function percentile(values: readonly number[], part: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.ceil(part * sorted.length) - 1] ?? Number.NaN;
}

/**
 * Two contestants that share a measurement. The first one to run in a round does the writes for
 * both.
 */
function contestants(
  { names, open: openWatched }: LatencyPlan,
  part: number,
): { readonly subject: Contestant; readonly floor: Contestant } {
  let watched: Promise<Watched> | undefined;
  let users = 0;
  const open =
    (of: keyof Latencies) =>
    async (operations: number): Promise<Trial> => {
      users++;
      watched ??= openWatched(operations);
      const both = await watched;
      let round = 0;
      let figure = Number.NaN;
      return {
        before: (present) => void (round = present),
        run: async () => void (figure = percentile((await both.measure(round))[of], part)),
        figure: () => figure,
        close: async () => {
          if (--users === 0) await both.close();
        },
      };
    };
  return {
    subject: { name: names.subject, open: open("backend") },
    floor: { name: names.floor, open: open("plain") },
  };
}
