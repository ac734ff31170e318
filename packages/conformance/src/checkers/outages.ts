/** Helpers for checks that break a handle's connection. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import type { Instance } from "../runner/check-context.ts";
import { formatDuration, settleWithin } from "../runner/timing/deadline.ts";
import { causeChain, errorLine } from "../runner/results/error-line.ts";
import { nextTurn } from "../runner/timing/next-turn.ts";
import { noteProgress } from "../runner/leaks/requirement-scope.ts";
import { hitLimit, recoveryTimeoutMs, resultTimeoutMs } from "../runner/timing/result-timeout.ts";
import { awaitedLater, wait } from "../scenarios/pause.ts";
import { fail, isOutage } from "./assertions.ts";

/** What `createBackend` reports about a driver's change stream. Other backends report nothing. */
export interface FeedDiagnostics {
  /** How often the stream was behind `sync` and delivered nothing. */
  readonly stalls?: number;
  readonly ignoredAbort?: boolean;
}

export function feedOf(backend: StoreBackend): FeedDiagnostics {
  return backend.diagnostics()["feed"] ?? {};
}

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
export function reopenAfterFault(store: Instance): Promise<StoreBackend> {
  return retryUntilRecovered(
    "after a broken connection, the store could not be reopened",
    () => store.reopen(),
    (error) => isLocked(error) || isOutage(error),
  );
}

/** How {@link interrupt} went. */
export interface Interrupted<T> {
  /** The call's own promise. */
  readonly call: Promise<T>;
  /** When the connection broke, to follow a noun in a message. */
  readonly when: string;
  /** Whether the call made too few requests to reach this stage, and so any later one. */
  readonly isBeyondEnd: boolean;
}

/**
 * The stages of a call, for a subject's `disconnect`: some turns of the event loop, then
 * milliseconds.
 */
const turnStages = 6;

/** The number of stages that {@link interrupt} knows. */
export const interruptStages: number = turnStages + 4;

/**
 * Starts a call and breaks the connection at one stage of it. A relay drops the reply to that
 * request. A subject's `disconnect` cannot see requests, so it is called that much later.
 */
export async function interrupt<T>(
  store: Instance,
  stage: number,
  start: () => Promise<T>,
): Promise<Interrupted<T>> {
  const { relay } = store;
  if (relay === undefined) {
    const call = awaitedLater(start());
    if (stage >= turnStages) await wait(2 ** (stage - turnStages));
    else for (let turn = 0; turn < stage; turn++) await nextTurn();
    const reconnect = await store.disconnect?.();
    // Let the call notice the break before the connection can come back.
    await settleWithin(Promise.allSettled([call]), 10);
    await reconnect?.();
    return { call, when: "whose connection broke", isBeyondEnd: false };
  }
  const dropping = relay.dropReply(stage);
  const call = awaitedLater(start());
  const ended = Promise.race([dropping, Promise.allSettled([call])]);
  // The request may be a long poll that the call waits for in vain.
  await settleWithin(ended, resultTimeoutMs());
  relay.restore();
  const when = `whose connection broke before the reply to request ${stage + 1}`;
  return { call, when, isBeyondEnd: !(await dropping) };
}
