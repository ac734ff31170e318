/** Ends a check that turns out to have nothing to test. */

import type { CheckContext } from "../../stores/check-context.ts";

/**
 * Ends the check as not applicable, or as skipped if the context comes from a runner without that
 * result.
 */
export function notApplicable(context: CheckContext, reason: string): never {
  return context.notApplicable?.(reason) ?? context.skip(reason);
}
