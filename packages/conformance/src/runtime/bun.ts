/** Bun calls no async hooks for timers, so the suite wraps the functions that start them. */

import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers";
import timerPromises from "node:timers/promises";
import type { HandleListener, Runtime } from "./runtime.ts";
import { fireSoon, timerHandle } from "./timers.ts";
import { type Trap, wrap } from "./wrap.ts";

const listeners = new Set<HandleListener>();
const timerArguments = new WeakMap<NodeJS.Timeout, readonly unknown[]>();
const { setTimeout: startUnreported } = timers;

export const bun: Runtime = {
  showsOwnTimers: false,
  install() {
    for (const owner of [globalThis, timers]) {
      wrap(owner, "setTimeout", startTimer);
      wrap(owner, "setInterval", startTimer);
    }
    wrap(timerPromises, "setTimeout", startSleep);
    wrap(Reflect.get(globalThis, "Bun"), "sleep", startSleep);
    syncBuiltinESMExports();
  },
  followTimers(listener) {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  },
  fireEarly: (timer) => fireSoon(timer, timerArguments.get(timer)),
  followFileCalls(listener) {
    wrap(Reflect.get(globalThis, "Bun"), "write", (write, self, args) => {
      // The target is a path, or a `Bun.file`, which has its path as its name.
      listener((args[0] as { name?: string } | undefined)?.name ?? args[0]);
      return Reflect.apply(write, self, args);
    });
  },
};

function report(timer: NodeJS.Timeout, below: Trap): void {
  for (const listener of listeners) listener(timerHandle(timer), below);
}

function startTimer(start: () => unknown, self: unknown, args: unknown[]): unknown {
  const timer = Reflect.apply(start, self, args) as NodeJS.Timeout;
  if (args.length > 2) timerArguments.set(timer, args.slice(2));
  report(timer, startTimer);
  return timer;
}

/** A sleep hides its timer. A second one stands in for it, and can end the sleep early. */
function startSleep(sleep: () => unknown, self: unknown, args: unknown[]): unknown {
  const [delay, value] = args;
  const sleeping = Reflect.apply(sleep, self, args) as Promise<unknown>;
  if (listeners.size === 0 || typeof delay !== "number") return sleeping;
  const { promise, resolve, reject } = Promise.withResolvers();
  const timer = startUnreported(() => resolve(value), delay).unref();
  void sleeping.then(resolve, reject).then(() => clearTimeout(timer));
  report(timer, startSleep);
  return promise;
}
