/** How long a check waits for one thing that must come. It is time, not state: a slow system needs more of it. */

import { AssertionError } from "node:assert";
import { formatDuration, settleUnlessIdle, timedOut } from "./deadline.ts";
import { measureSlowness } from "./machine.ts";
import { currentScope } from "./requirement-scope.ts";
import { NotJudgedSignal } from "./skip-signal.ts";

/** Whatever the timeout is, in milliseconds. */
const leastPatienceMs = 5_000;

/** A sixth of the time that a check may be without progress, so that `--timeout` raises both; in milliseconds. */
export function patienceMs(): number {
  return Math.max(leastPatienceMs, (currentScope()?.timeoutMs ?? 0) / 6);
}

/**
 * The promise's result; fails once patience is over. With a `share` it lasts at least that part of the check's timeout, and begins
 * anew at each progress of the check: a call may queue behind many others, also those of another requirement on the same server.
 */
export async function withPatience<T>(promise: Promise<T>, what: string, share = 0): Promise<T> {
  const scope = share > 0 ? currentScope() : undefined;
  const patience = Math.max(patienceMs(), share * (scope?.timeoutMs ?? 0));
  const result = await settleUnlessIdle(promise, patience, scope);
  if (result !== timedOut) return result;
  return hitLimit(`${what} within ${formatDuration(patience)}`);
}

/** Fails the check for what did not come in time; where the machine is slow, the check ends without a judgement. */
export function hitLimit(message: string): never {
  const slowness = (currentScope()?.measureSlowness ?? measureSlowness)();
  if (slowness !== undefined) throw new NotJudgedSignal(`${message}; ${slowness}`);
  throw new AssertionError({ message: `${message} (if it is only slow, raise --timeout)` });
}
