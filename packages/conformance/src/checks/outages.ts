/** Helpers for checks that break a handle's connection. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import type { Store } from "../stores/context.ts";
import { noteProgress } from "../stores/leaks/requirement-scope.ts";
import { formatDuration } from "../stores/timing/deadline.ts";
import { hitLimit, recoveryTimeoutMs } from "../stores/timing/result-timeout.ts";
import { causeChain, errorLine } from "../subject/error-line.ts";
import { fail, isOutage } from "./assertions.ts";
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
      if (!mayPass(error)) {
        if (!BackendError.is(error, "internal")) throw error;
        fail(
          `${what}: expected "unavailable" or "timeout" for a broken connection, got ${errorLine(error)}`,
          error,
        );
      }
      if (performance.now() > end)
        hitLimit(`${what} within ${formatDuration(limitMs)}: ${errorLine(error)}`, limitMs);
    }
    noteProgress();
    await wait(pauseMs);
  }
}

function isRetryable(error: unknown): boolean {
  return BackendError.is(error) && error.retryable;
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
    (error) => isLocked(error) || isOutage(error),
  );
}
