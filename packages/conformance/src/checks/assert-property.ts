/** Runs a random property with a limit on shrinking. */

import * as fc from "fast-check";
import { currentScope } from "../stores/leaks/requirement-scope.ts";
import { errorLine } from "../subject/error-line.ts";

/** How a property is run. */
export interface PropertySettings {
  readonly seed: number;
  readonly numRuns: number;
}

/**
 * The number of smaller values tried after a failure. It is a count, so that a seed always gives
 * the same result.
 */
const shrinkingRuns = 150;

/** Shrinking also stops after this time, so that a slow system reports its failure promptly. */
const shrinkingLimitMs = 10_000;

/** Like `fc.assert` on `fc.property(...values, holds)`. */
export async function assertProperty<T extends readonly [unknown, ...unknown[]]>(
  values: { readonly [K in keyof T]: fc.Arbitrary<T[K]> },
  holds: (...values: T) => Promise<void>,
  { seed, numRuns }: PropertySettings,
): Promise<void> {
  const { history, keepFailure } = currentScope() ?? {};
  let runsLeft = Infinity;
  let deadline = Infinity;
  const property = fc.property(
    ...(values as unknown as [fc.Arbitrary<unknown>]),
    async (...given) => {
      // Returning counts as a pass, so fast-check keeps the smallest failure found so far.
      if (runsLeft-- <= 0 || performance.now() > deadline) return;
      const since = history?.position.time ?? 0;
      try {
        // fast-check passes a context of its own after the values.
        await holds(...(given.slice(0, values.length) as unknown as T));
      } catch (error) {
        history?.markFailedRun(error, since);
        if (runsLeft === Infinity) {
          // Later runs use the same store, so their failures may be consequences of this one.
          keepFailure?.(error);
          runsLeft = shrinkingRuns;
          deadline = performance.now() + shrinkingLimitMs;
        }
        throw error;
      }
    },
  );
  await fc.assert(property, { seed, numRuns }).catch((report: Error) => {
    // The trace shows the calls of the shrunk run. Only --verbose prints fast-check's own text.
    throw new Error(errorLine(report.cause ?? report), { cause: report });
  });
}
