/** Timeouts for a single expected result, such as a watch event. */

import { AssertionError } from "node:assert";
import { formatDuration, settleUnlessIdle, timedOut } from "./deadline.ts";
import { measureSlowness } from "./machine.ts";
import { currentScope, noteProgress, runOutsideScopes } from "../leaks/requirement-scope.ts";
import { ExcusedTimeout } from "../skip-signal.ts";

/** A check failed because something that it waited for did not happen in time. */
export class LimitError extends AssertionError {
  /** How long the check waited, in milliseconds. */
  readonly limitMs: number;
  /** Whether the check has no proof that a longer wait would run out too. */
  readonly mayBeSlow: boolean;

  constructor(
    message: string,
    limitMs: number,
    { mayBeSlow = false }: { mayBeSlow?: boolean } = {},
  ) {
    super({ message });
    this.limitMs = limitMs;
    this.mayBeSlow = mayBeSlow;
  }
}

/** The minimum wait in milliseconds, however small `--timeout` is. */
const minResultTimeoutMs = 5_000;

/** Milliseconds to wait for one result: a sixth of `--timeout`, so that the flag raises both. */
export function resultTimeoutMs(): number {
  return Math.max(minResultTimeoutMs, (currentScope()?.timeoutMs ?? 0) / 6);
}

/**
 * Awaits the promise, and fails the check if it takes too long. With a `share`, waits at least that
 * fraction of `--timeout` and restarts the wait whenever the check makes progress, because a call
 * may be queued behind many others on the same server.
 */
export async function withResultTimeout<T>(
  promise: Promise<T>,
  what: string,
  share = 0,
): Promise<T> {
  const scope = share > 0 ? currentScope() : undefined;
  const timeoutMs = Math.max(resultTimeoutMs(), share * (scope?.timeoutMs ?? 0));
  const result = await settleUnlessIdle(promise, timeoutMs, scope);
  if (result !== timedOut) return result;
  return hitLimit(`${what} within ${formatDuration(timeoutMs)}`, timeoutMs);
}

/** Milliseconds to wait for a handle to recover from a fault: all of `--timeout`. */
export function recoveryTimeoutMs(): number {
  return Math.max(minResultTimeoutMs, currentScope()?.timeoutMs ?? 0);
}

/**
 * Like {@link withResultTimeout}, for a result that needs the handle to recover first.
 *
 * @param renewal The wait restarts whenever its `progress` changes.
 */
export async function withRecoveryTimeout<T>(
  promise: Promise<T>,
  what: string | (() => string),
  renewal?: { readonly progress: number },
): Promise<T> {
  const scope = currentScope();
  const timeoutMs = recoveryTimeoutMs();
  // The requirement's own timeout would expire first, and could not say what was missing.
  const tickMs = (scope?.timeoutMs ?? timeoutMs) / 4;
  const waiting = runOutsideScopes(() => setInterval(() => noteProgress(scope), tickMs));
  const result = await settleUnlessIdle(promise, timeoutMs, renewal).finally(() =>
    clearInterval(waiting),
  );
  if (result !== timedOut) return result;
  const problem = typeof what === "string" ? what : what();
  return hitLimit(`${problem} within ${formatDuration(timeoutMs)}`, timeoutMs);
}

/**
 * Fails the check because a wait of `limitMs` timed out. If the machine is overloaded enough to
 * explain that, the error says so.
 */
export function hitLimit(message: string, limitMs: number): never {
  const slowness = (currentScope()?.measureSlowness ?? measureSlowness)(limitMs);
  if (slowness !== undefined) throw new ExcusedTimeout(message, slowness);
  throw new LimitError(message, limitMs, { mayBeSlow: true });
}
