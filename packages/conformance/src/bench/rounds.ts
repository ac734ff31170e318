/** Decides how often a measurement is repeated. */

import { type Spread, spreadOf } from "@engenho/sdk/internal";

/** Runs rounds that each return a figure. */
export type Repeat = (round: () => Promise<number>) => Promise<Spread>;

/** Odd, so that the median is an actual round. */
export const mostRounds: number = 5;

/** No further round starts once `budgetMs` have passed. */
export function repeatWithin(budgetMs: number, afterRound: () => void): Repeat {
  return async (round) => {
    const end = performance.now() + budgetMs;
    const figures: number[] = [];
    do {
      figures.push(await round());
      afterRound();
    } while (figures.length < mostRounds && performance.now() < end);
    return spreadOf(figures);
  };
}
