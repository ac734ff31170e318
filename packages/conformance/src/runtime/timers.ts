/** The timers of Bun and Deno have Node's private fields, but ignore changes to them. */

import type { NewHandle } from "./runtime.ts";

export function timerHandle(timer: NodeJS.Timeout): NewHandle {
  return { what: "a timer", timer, isAlive: () => isPending(timer) };
}

/** Runs the timer's callback in the next turn, unless it is cleared by then. */
export function fireSoon(timer: NodeJS.Timeout, args: readonly unknown[] = []): void {
  setImmediate(() => {
    if (!isPending(timer)) return;
    const callback = Reflect.get(timer, "_onTimeout") as () => void;
    if (!Reflect.get(timer, "_repeat")) clearTimeout(timer);
    Reflect.apply(callback, timer, args);
  });
}

function isPending(timer: NodeJS.Timeout): boolean {
  return Reflect.get(timer, "_destroyed") !== true;
}
