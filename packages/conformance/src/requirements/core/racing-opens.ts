/** Opens an exclusive store several times at once, to find a lock that is taken in two steps. */

import { violate } from "../../checks/assertions.ts";
import { pause } from "../../checks/scenarios/pause.ts";
import { Random } from "../../checks/scenarios/random.ts";
import type { RunSize } from "../../stores/check-settings.ts";
import type { Context, Store } from "../../stores/context.ts";
import { withSlowWrites } from "../../stores/files/slow-writes.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";

/** The most opens at once. */
export const racingOpens: number = 3;

/** The time limits the rounds of a store that starts a process, or waits for its lock. */
const efforts: Readonly<Record<RunSize, { rounds: number; budgetMs: number }>> = {
  minimal: { rounds: 10, budgetMs: 200 },
  quick: { rounds: 60, budgetMs: 1_000 },
  default: { rounds: 300, budgetMs: 4_000 },
  full: { rounds: 600, budgetMs: 8_000 },
};

/** How many times its budget the race may last on a busy machine. */
const loadFactor = 5;

/** How long the winner keeps its handle for opens that are still pending. */
const leastHoldMs = 200;

export async function raceOpens(context: Context): Promise<void> {
  // A smoke run has no time for it, but would report a listed failure as fixed.
  if (currentScope()?.isSmoke === true && !context.isListed) return;
  const { rounds, budgetMs } = efforts[context.size];
  const random = new Random(context.seed);
  const store = await context.openAnother();
  await store.backend.close();

  const end = performance.now() + loadFactor * budgetMs;
  let fastestMs = Infinity;
  for (let round = 1; round <= rounds && performance.now() < end; round++) {
    const started = performance.now();
    // The waits of a synchronous client add up, so the first round has only one loser.
    const opens = round === 1 ? 2 : racingOpens;
    const stagger = round % 3 === 0 ? random : undefined;
    const race = (): Promise<number> => mostHandlesAtOnce(store, opens, stagger);
    const handles = await (round % 10 === 1 ? withSlowWrites(race) : race());
    if (handles > 1)
      violate(
        "CORE-017",
        "simultaneous opens of an exclusive store gave more than one handle: take the lock in one atomic step",
      );
    // The fastest round shows what the store costs. The others also show the machine's load.
    fastestMs = Math.min(fastestMs, performance.now() - started);
    if (round * fastestMs > budgetMs) return;
  }
}

/** Any open may reject with any error, because contenders can all back off. */
async function mostHandlesAtOnce(
  store: Store,
  opens: number,
  stagger: Random | undefined,
): Promise<number> {
  const started = performance.now();
  const openings = Array.from({ length: opens }, async () => {
    if (stagger !== undefined) await pause(stagger);
    return await store.openAgain().catch(() => undefined);
  });
  const allAnswered = Promise.all(openings);
  let held = 0;
  let most = 0;
  const closings = openings.map(async (opening) => {
    const handle = await opening;
    if (handle === undefined) return;
    most = Math.max(most, ++held);
    // An open that waits for the lock may get it after this, and need not wait out its limit.
    await settleWithin(allAnswered, Math.max(leastHoldMs, performance.now() - started));
    held--;
    await handle.close();
  });
  await Promise.allSettled(closings);
  // If two handles had the lock, a failure to release it is only a consequence.
  if (most <= 1) await Promise.all(closings);
  return most;
}
