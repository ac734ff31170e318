/** Tells a handle that never recovers from a slow system or machine. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import type { Store } from "../stores/context.ts";
import { ExcusedTimeout } from "../stores/skip-signal.ts";
import { formatDuration } from "../stores/timing/deadline.ts";
import {
  LimitError,
  recoveryTimeoutMs,
  withRecoveryTimeout,
} from "../stores/timing/result-timeout.ts";
import { errorLine } from "../subject/error-line.ts";
import { rejection } from "./assertions.ts";

/** Fewer rejections in a whole wait mean that each call was slow. */
const leastRejections = 10;

/** Follows the repeats of one call that waits for a handle to recover. */
export class RecoveryAttempts {
  #rejections = 0;
  #lastError: unknown;

  rejected(error: unknown): void {
    this.#rejections = isRefusal(error) ? this.#rejections + 1 : 0;
    this.#lastError = error;
  }

  /**
   * Returns the error with which to end the wait. If the calls kept failing at once, but work on a
   * new handle, that is a failure which no load excuses. Otherwise it is `ending`.
   *
   * @param call Makes the call on the given new handle, or else on the old one.
   */
  async explain(
    ending: unknown,
    problem: string,
    store: Store,
    call: (fresh?: StoreBackend) => Promise<unknown>,
  ): Promise<unknown> {
    if (!this.wereRefused(ending)) return ending;
    const limitMs = recoveryTimeoutMs();
    const evidence = `${this.#rejections} calls in ${formatDuration(limitMs)} rejected with ${errorLine(this.#lastError)}`;
    const isStuck = await withRecoveryTimeout(worksOnlyOnNewHandle(store, call), problem).catch(
      () => false,
    );
    if (!isStuck) return ending;
    return new LimitError(
      `${problem}: the handle never recovered, although a new one works; ${evidence}`,
      limitMs,
    );
  }

  /** Whether the wait ran out while its calls kept failing at once. */
  wereRefused(ending: unknown): boolean {
    const hasExpired = ending instanceof LimitError || ending instanceof ExcusedTimeout;
    return hasExpired && this.#rejections >= leastRejections;
  }
}

async function worksOnlyOnNewHandle(
  store: Store,
  call: (fresh?: StoreBackend) => Promise<unknown>,
): Promise<boolean> {
  if (store.backend.capabilities.sharing !== "shared") return false;
  await call(await store.openAgain());
  // The system may have come back just now.
  return isRefusal((await rejection(call()))?.value);
}

function isRefusal(error: unknown): boolean {
  return BackendError.is(error) && error.code !== "timeout";
}
