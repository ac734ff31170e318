/** Runs a random property with a limit on shrinking. */

import fc, { type IAsyncProperty } from "fast-check";
import { currentScope } from "../stores/leaks/requirement-scope.ts";
import { errorLine } from "../subject/error-line.ts";

/** How a property is run. */
export interface PropertySettings {
  readonly seed: number;
  readonly numRuns: number;
  /** After this time no new case is started. Default: no limit. */
  readonly timeLimitMs?: number;
}

/**
 * The number of smaller values tried after a failure. It is a count, so that a seed always gives
 * the same result.
 */
const shrinkingRuns = 150;

/** Shrinking also stops after this time, so that a slow system reports its failure promptly. */
const shrinkingLimitMs = 10_000;

/** Like `fc.assert` on an asynchronous property. Returns the number of cases that ran. */
export async function assertProperty<T extends readonly [unknown, ...unknown[]]>(
  values: { readonly [K in keyof T]: fc.Arbitrary<T[K]> },
  holds: (...values: T) => Promise<void>,
  { seed, numRuns, timeLimitMs = Infinity }: PropertySettings,
): Promise<number> {
  const history = currentScope()?.history;
  let completed = 0;
  let runsLeft = Infinity;
  let deadline = performance.now() + timeLimitMs;
  const property = fc.asyncProperty(
    ...(values as unknown as [fc.Arbitrary<unknown>]),
    async (...given) => {
      // Returning counts as a pass, so fast-check keeps the smallest failure found so far.
      if (runsLeft-- <= 0 || (completed > 0 && performance.now() > deadline)) return;
      const since = history?.position.time ?? 0;
      try {
        await holds(...(given as unknown as T));
      } catch (error) {
        history?.markFailedRun(error, since);
        if (runsLeft === Infinity) {
          runsLeft = shrinkingRuns;
          deadline = performance.now() + shrinkingLimitMs;
        }
        throw error;
      } finally {
        completed++;
      }
    },
  ) as IAsyncProperty<unknown>;
  await fc.assert(property, { seed, numRuns }).catch((report: Error) => {
    // The trace shows the calls of the shrunk run. Only --verbose prints fast-check's own text.
    throw new Error(errorLine(report.cause ?? report), { cause: report });
  });
  return completed;
}
