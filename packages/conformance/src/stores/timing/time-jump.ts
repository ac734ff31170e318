/** Simulates a long idle period for the stores of one requirement. */

import { setTimeout as sleep } from "node:timers/promises";
import { runtime } from "../../runtime/current.ts";
import { pendingTimers } from "../leaks/handle-tracker.ts";
import { currentScope, noteProgress, type RequirementScope } from "../leaks/requirement-scope.ts";
import { SkipSignal } from "../skip-signal.ts";

/** Milliseconds by which the clocks are ahead, per scope. */
const jumps = new Map<RequirementScope | undefined, number>();
let restoreClocks = (): void => {};

/** Node has no public way to read or shorten a delay, so this uses a private field. */
function fireEarly(timer: NodeJS.Timeout, delay: number): void {
  if (runtime !== undefined) return runtime.fireEarly(timer);
  Reflect.set(timer, "_idleTimeout", 1);
  timer.refresh();
  Reflect.set(timer, "_idleTimeout", delay);
}

/** Tries the private fields on a real timer. Without them, a jump would silently test nothing. */
async function canFireTimersEarly(): Promise<boolean> {
  const delay = 3_600_000;
  let hasFired = false;
  const timer = setTimeout(() => (hasFired = true), delay);
  try {
    if (Reflect.get(timer, "_idleTimeout") !== delay) return false;
    if (typeof Reflect.get(timer, "_idleStart") !== "number") return false;
    fireEarly(timer, delay);
    // Several turns: after a stall, Node may run an older list of timers before the one that holds
    // this timer.
    for (let turn = 0; turn < 20 && !hasFired; turn++) await sleep(5);
    return hasFired;
  } finally {
    clearTimeout(timer);
  }
}

function shiftClocks(): () => void {
  const clocks = [Date, performance].map((clock: { now: () => number }) => {
    const { now } = clock;
    clock.now = () => now.call(clock) + (jumps.get(currentScope()) ?? 0);
    return { clock, now };
  });
  return () => clocks.forEach(({ clock, now }) => (clock.now = now));
}

/**
 * Waits `realMs`, then runs `action` with the clocks `jumpMs` ahead. Timers that stayed pending and
 * would be due by then fire first. Other requirements are not affected. Skips the requirement if
 * this version of Node does not let timers fire early.
 *
 * @param shiftsClocks Pass false to fire the timers only, because a server or a shared client keeps
 * real time.
 */
export async function afterTimeJump(
  realMs: number,
  jumpMs: number,
  action: () => Promise<void>,
  shiftsClocks: boolean = true,
): Promise<void> {
  if (!(await canFireTimersEarly())) {
    throw new SkipSignal(
      `the suite cannot fire timers early on Node ${process.versions.node}; use Node 26`,
    );
  }
  const scope = currentScope();
  const timers = scope === undefined ? [] : pendingTimers(scope);
  // Go by the clock: on a busy event loop, each short sleep takes several times as long.
  const end = performance.now() + realMs;
  while (performance.now() < end) {
    await sleep(100);
    noteProgress(scope);
  }
  if (jumps.set(scope, shiftsClocks ? jumpMs : 0).size === 1) restoreClocks = shiftClocks();
  const dueOf = (timer: object): number =>
    Number(Reflect.get(timer, "_idleStart")) + Number(Reflect.get(timer, "_idleTimeout"));
  try {
    for (const timer of timers.toSorted((a, b) => dueOf(a) - dueOf(b))) {
      // The delay is -1 once the timer is cleared.
      const delay: unknown = Reflect.get(timer, "_idleTimeout");
      const isDue = typeof delay === "number" && delay > realMs && delay <= jumpMs;
      if (!isDue || Reflect.get(timer, "_destroyed") === true) continue;
      fireEarly(timer, delay);
    }
    await sleep(20);
    await action();
  } finally {
    jumps.delete(scope);
    if (jumps.size === 0) restoreClocks();
  }
}
