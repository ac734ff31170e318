/** Keeps every write away from the driver of a store that was opened to read. */

import { BackendError, type Driver } from "@engenho/sdk";

/**
 * Returns the same driver, with methods that fail with `unsupported` in place of those that change
 * the machine. `check` stays, for dry runs and the preview of a move.
 */
export function refusingWrites(driver: Driver): Driver {
  const refuse = (): Promise<never> => {
    const reason = "the store is read-only: open it without readOnly to change it";
    return Promise.reject(new BackendError("unsupported", reason, { outcome: "none" }));
  };
  // `confirm` starts a unit that is not running.
  return Object.assign(driver, { put: refuse, confirm: refuse, remove: refuse });
}
