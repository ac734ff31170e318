/** Keeps every write away from the driver of a store that was opened to read. */

import { BackendError, type Driver } from "@engenho/sdk";

/**
 * Returns the same driver, with methods that fail with `unsupported` in place of those that change
 * the machine.
 */
export function refusingWrites(driver: Driver): Driver {
  const refuse = (): Promise<never> => {
    const reason = "the store is read-only: open it without readOnly to change it";
    return Promise.reject(new BackendError("unsupported", reason, { outcome: "none" }));
  };
  const checkEntry = driver.check?.bind(driver);
  // The dry run of a restore needs its checks. Any other check is the first step of an apply.
  const check: Driver["check"] = (entry, restored, warn, facts) =>
    restored === undefined ? refuse() : checkEntry?.(entry, restored, warn, facts);
  // `confirm` starts a unit that is not running.
  return Object.assign(driver, { check, put: refuse, confirm: refuse, remove: refuse });
}
