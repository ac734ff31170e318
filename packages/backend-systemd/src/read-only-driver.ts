/** Keeps every write away from the driver of a store that was opened to read. */

import { BackendError, type Driver } from "@engenho/sdk";

/** Returns the same driver, with methods that fail with `unsupported` in place of those that change the machine. */
export function refusingWrites(driver: Driver): Driver {
  const refuse = (): Promise<never> => {
    const reason = "the store is read-only: open it without readOnly to change it";
    return Promise.reject(new BackendError("unsupported", reason, { outcome: "none" }));
  };
  // `check` has systemd load a temporary file, and `confirm` starts a unit that is not running.
  return Object.assign(driver, { check: refuse, put: refuse, confirm: refuse, remove: refuse });
}
