/** Calls that a system may refuse in any way. */

import { settleWithin, timedOut } from "../timing/deadline.ts";
import { currentScope, runInScope } from "./requirement-scope.ts";

/** Resolves to undefined if the call fails or hangs. Its leaks and uncaught errors do not count. */
export async function unjudged<T>(call: () => Promise<T>): Promise<T | undefined> {
  const scope = currentScope();
  if (scope === undefined) return await call().catch(() => undefined);
  const calling = runInScope({ ...scope, strayErrors: [], handles: new Map() }, call);
  // This wait must end before the requirement's own timeout.
  const result = await settleWithin(calling, scope.timeoutMs / 2).catch(() => undefined);
  return result === timedOut ? undefined : result;
}
