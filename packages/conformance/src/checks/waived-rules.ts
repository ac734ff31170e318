/** The requirements that the checks of other requirements enforce after a fault. */

import { currentScope } from "../stores/leaks/requirement-scope.ts";

export const waivableRules = ["CORE-017", "CORE-120", "DUR-001", "DUR-002", "EXT-014"] as const;

/**
 * Whether the user skips or lists this rule. Other checks then leave a lock's rule out, because
 * failing for it would end them before they can find lost data.
 */
export function isWaived(rule: (typeof waivableRules)[number]): boolean {
  const scope = currentScope();
  return scope?.waived?.includes(rule) === true && scope.id !== rule;
}
