/** Lets minutes pass at once for the stores of one requirement. */

import { setTimeout as sleep } from "node:timers/promises";
import { pendingTimers } from "./handle-tracker.ts";
import { currentScope, noteProgress, type RequirementScope } from "./requirement-scope.ts";

/** How far ahead the clocks are for each scope. */
const jumps = new Map<RequirementScope | undefined, number>();
let restoreClocks = (): void => {};

function shiftClocks(): () => void {
  const clocks = [Date, performance].map((clock: { now: () => number }) => {
    const { now } = clock;
    clock.now = () => now.call(clock) + (jumps.get(currentScope()) ?? 0);
    return { clock, now };
  });
  return () => clocks.forEach(({ clock, now }) => (clock.now = now));
}

/**
 * Waits for `realMs`, then runs `act` with the clocks `jumpMs` ahead. Timers that were pending all the while and are due by then
 * fire first. Other requirements keep their timers and see the true time.
 *
 * @param shiftsClocks False where only timers fire: a server, or a client that stores share, keeps the true time.
 */
export async function afterTimeJump(
  realMs: number,
  jumpMs: number,
  act: () => Promise<void>,
  shiftsClocks: boolean = true,
): Promise<void> {
  const scope = currentScope();
  const timers = scope === undefined ? [] : pendingTimers(scope);
  for (let left = realMs; left > 0; left -= 100) await sleep(100).then(() => noteProgress(scope));
  if (jumps.set(scope, shiftsClocks ? jumpMs : 0).size === 1) restoreClocks = shiftClocks();
  const dueOf = (timer: object): number =>
    Number(Reflect.get(timer, "_idleStart")) + Number(Reflect.get(timer, "_idleTimeout"));
  try {
    for (const timer of timers.toSorted((a, b) => dueOf(a) - dueOf(b))) {
      // Node has no public way to read or shorten a delay. It is -1 once the timer is cleared.
      const delay: unknown = Reflect.get(timer, "_idleTimeout");
      const isDue = typeof delay === "number" && delay > realMs && delay <= jumpMs;
      if (!isDue || Reflect.get(timer, "_destroyed") === true) continue;
      Reflect.set(timer, "_idleTimeout", 1);
      timer.refresh();
      Reflect.set(timer, "_idleTimeout", delay);
    }
    await sleep(20);
    await act();
  } finally {
    jumps.delete(scope);
    if (jumps.size === 0) restoreClocks();
  }
}
