/** Captures the error of a call that must fail. */

import { BackendError } from "../../src/contract/index.ts";

/** Returns what the call throws. Adapters may only throw BackendErrors. */
export function failure(call: () => unknown): BackendError {
  try {
    call();
  } catch (error) {
    if (BackendError.is(error)) return error;
    throw error;
  }
  throw new Error("the call did not fail");
}
