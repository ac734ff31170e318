/** How the parts of the SDK tell each other that a system has lost writes. */

import { BackendError } from "../../contract/index.ts";
import type { Written } from "../driver.ts";

/** Positions from before this error cannot be compared with those after it. */
export class RollbackError extends BackendError {
  constructor(reason: string) {
    super("unavailable", reason, { outcome: "unknown" });
  }
}

const overlap = Symbol("overlaps a rollback");

/** Marks a write that may belong to either history. Only the reloaded store can show which. */
export function duringRollback(written: Written): Written {
  return Object.assign({ [overlap]: true }, written, { previous: undefined });
}

export function isDuringRollback(written: Written | void): boolean {
  return Object.hasOwn(written ?? {}, overlap);
}
