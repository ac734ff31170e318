/** Tells a handle that never recovers from a slow system or machine. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import type { Store } from "../stores/context.ts";
import { currentScope, noteProgress } from "../stores/leaks/requirement-scope.ts";
import { ExcusedTimeout } from "../stores/skip-signal.ts";
import { formatDuration } from "../stores/timing/deadline.ts";
import {
  LimitError,
  recoveryTimeoutMs,
  withRecoveryTimeout,
} from "../stores/timing/result-timeout.ts";
import { errorLine } from "../subject/error-line.ts";
import { rejection } from "./assertions.ts";
import { wait } from "./scenarios/pause.ts";
import { attribute, bind } from "./violations.ts";
import { isWaived } from "./waived-rules.ts";

/** Fewer rejections in a whole wait mean that each call was slow. */
const leastRejections = 10;

const pauseMs = 250;

/** Follows the repeats of one call that waits for a handle to recover. */
export class RecoveryAttempts {
  #rejections = 0;

  rejected(error: unknown): void {
    this.#rejections = isRefusal(error) ? this.#rejections + 1 : 0;
  }

  /** Whether the wait ran out while its calls kept failing at once. */
  wereRefused(ending: unknown): boolean {
    const hasExpired = ending instanceof LimitError || ending instanceof ExcusedTimeout;
    return hasExpired && this.#rejections >= leastRejections;
  }
}

/**
 * Fails if a call that a handle has refused works on a new handle, and the old one goes on refusing
 * it. No load excuses that, and it violates EXT-014, also in the check of a SHOULD.
 *
 * @param call Makes the call on the given new handle, or else on the old one.
 */
export async function failIfStuck(
  problem: string,
  store: Store,
  call: (fresh?: StoreBackend) => Promise<unknown>,
): Promise<void> {
  if (store.backend.capabilities.sharing !== "shared") return;
  const attempt = (calling: Promise<unknown>): Promise<{ readonly value: unknown } | undefined> =>
    rejection(withRecoveryTimeout(calling, problem));
  if ((await attempt(store.openAgain().then(call))) !== undefined) return;

  // The system may have come back just now, while the old handle pauses between two attempts.
  const limitMs = recoveryTimeoutMs();
  const graceMs = limitMs / 2;
  const end = performance.now() + graceMs;
  let refusal: unknown;
  for (let isLast = false; !isLast;) {
    await wait(pauseMs);
    isLast = performance.now() > end;
    refusal = (await attempt(call()))?.value;
    if (!isRefusal(refusal)) return;
    noteProgress();
  }
  const error = new LimitError(
    `${problem}: the handle never recovered, although a new one works (EXT-014); ${formatDuration(graceMs)} later, it still rejected with ${errorLine(refusal)}; replace its connection, or shorten its pause before it reconnects`,
    limitMs,
  );
  throw bind(attribute(error, "EXT-014"), !isAccepted());
}

/** A known failure of a MUST changes a run's status, so a listed SHOULD keeps its level. */
function isAccepted(): boolean {
  const scope = currentScope();
  return isWaived("EXT-014") || scope?.waived?.includes(scope.id) === true;
}

/** Whether a call was answered with an error, and was not merely slow. */
export function isRefusal(error: unknown): boolean {
  return BackendError.is(error) && error.code !== "timeout";
}
