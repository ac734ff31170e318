/** The requirements about locks, which the checks of other requirements enforce after a fault. */

import { currentScope } from "../stores/leaks/requirement-scope.ts";

export const lockRules = ["CORE-017", "CORE-120", "DUR-002"] as const;

/**
 * Whether the user skips or lists this rule. Other checks then leave it out, because failing for it
 * would end them before they can find lost data.
 */
export function isWaived(rule: (typeof lockRules)[number]): boolean {
  const scope = currentScope();
  return scope?.waived?.includes(rule) === true && scope.id !== rule;
}
