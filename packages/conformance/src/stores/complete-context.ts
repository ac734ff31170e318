/** Adapts a `CheckContext`, which a program may have built or changed, to the suite's checks. */

import type { CheckContext, Instance } from "./check-context.ts";
import { sizeOf } from "./check-settings.ts";
import type { Context, Store } from "./context.ts";

/** Fills in the missing members. A missing method skips the check that calls it. */
export function completeContext(given: CheckContext): Context {
  const missing = (): never => given.skip("this check needs a context from the suite's runner");
  const hooks = {
    rollBackTo: missing,
    disconnect: missing,
    recordFault: missing,
    restart: missing,
    compact: missing,
  };
  const completeStore = (store: Instance): Store => {
    if ("abandon" in store) return store as Store;
    const left: Store["left"] = (by, onStep) => store.left(by, onStep).then(completeStore);
    const files = {
      place: missing,
      replaceFiles: missing,
      startChild: missing,
      inChildProcess: missing,
    };
    return extend<Store>(store, { ...hooks, ...files, abandon: async () => {} }, { left });
  };
  const defaults = {
    ...hooks,
    subject: { name: "unknown", open: missing },
    hasKnownFailures: false,
    isListed: false,
    handles: Infinity,
    storeFiles: () => new Map(),
    openEnclosed: missing,
    openRelayed: missing,
    prepareRelayed: missing,
    openRelated: missing,
    openMissing: missing,
    notApplicable: (reason: string) => given.skip(reason),
    note: () => {},
    noteSize: (text: string) => given.note?.(text),
    runCase: (action: () => Promise<void>) => action(),
  };
  return extend<Context>(given, defaults, {
    size: sizeOf(given),
    stressSeconds: given.lives?.seconds ?? 0,
    part: given.lives?.scenario,
    replay: given.lives?.only,
    openAnother: (onStep) => given.openAnother(onStep).then(completeStore),
  });
}

/** Unlike a spread, this keeps inherited methods, and getters such as `backend`. */
function extend<T>(given: object, defaults: Partial<T>, overrides: Partial<T>): T {
  const absent = Object.entries(defaults).filter(([key]) => Reflect.get(given, key) === undefined);
  return Object.create(given, {
    ...Object.getOwnPropertyDescriptors(given),
    ...Object.getOwnPropertyDescriptors({ ...Object.fromEntries(absent), ...overrides }),
  }) as T;
}
