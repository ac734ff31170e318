/** Marks checks that never use the context's first store, which the runner then does not open. */

import type { CheckContext } from "../stores/check-context.ts";

type Check = (context: CheckContext) => Promise<void>;

const marked = new WeakSet<Check>();

/** Declares that a check opens every store that it uses. */
export function withOwnStores(check: Check): Check {
  marked.add(check);
  return check;
}

export function hasOwnStores(check: Check): boolean {
  return marked.has(check);
}
