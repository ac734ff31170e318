/** Helpers for checks that break a handle's connection. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { causeChain } from "@engenho/sdk/internal";
import type { Store } from "../stores/context.ts";
import { backendErrorIn } from "../stores/history/fault-judge.ts";
import { currentScope, noteProgress } from "../stores/leaks/requirement-scope.ts";
import { formatDuration } from "../stores/timing/deadline.ts";
import { hitLimit, recoveryTimeoutMs } from "../stores/timing/result-timeout.ts";
import { errorLine } from "../subject/error-line.ts";
import { isOutage } from "./assertions.ts";
import { wait } from "./scenarios/pause.ts";

/** Repeats a call while it rejects with an error that may pass, for as long as `--timeout`. */
export async function retryUntilRecovered<T>(
  what: string,
  call: () => Promise<T>,
  mayPass: (error: unknown) => boolean = isRetryable,
): Promise<T> {
  const limitMs = recoveryTimeoutMs();
  const end = performance.now() + limitMs;
  for (let pauseMs = 10; ; pauseMs = Math.min(2 * pauseMs, 250)) {
    try {
      return await call();
    } catch (error) {
      if (!mayPass(error)) throw error;
      if (performance.now() > end)
        hitLimit(`${what} within ${formatDuration(limitMs)}: ${errorLine(error)}`, limitMs);
    }
    noteProgress();
    await wait(pauseMs);
  }
}

function isRetryable(error: unknown): boolean {
  return BackendError.is(error) && (error.retryable || isUntranslatedOutage(error));
}

/** Whether a failure may come from a connection that the check has broken. */
export function isBrokenConnection(failure: unknown): boolean {
  return isOutage(failure) || isUntranslatedOutage(failure);
}

/**
 * A client's error becomes `internal` unless the driver translates it. Which call meets a broken
 * connection is a matter of chance, so every check only warns of that code, and EXT-019 fails.
 */
function isUntranslatedOutage(failure: unknown): boolean {
  const hasHadFault = currentScope()?.history?.lastFault !== undefined;
  return hasHadFault && backendErrorIn(failure)?.code === "internal";
}

/** Whether opening failed because another handle holds the lock. */
export function isLocked(error: unknown): boolean {
  return causeChain(error).some((each) => BackendError.is(each, "locked"));
}

/** Reopens a store after a fault. The system may need a moment to release the old handle's lock. */
export function reopenAfterFault(store: Store): Promise<StoreBackend> {
  return retryUntilRecovered(
    "after a broken connection, the store could not be reopened",
    () => store.reopen(),
    (error) => isLocked(error) || isBrokenConnection(error),
  );
}
