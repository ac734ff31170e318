/** The deadline of a read that may be late only because the link is slow. */

import type { Clock } from "@engenho/sdk";
import { reportProgress } from "@engenho/sdk/internal";
import type { Deadline } from "./deadline.ts";

/** What shows that a late response is still on its way. */
export interface Transfer {
  /** The bytes received on the call's connection so far. */
  readonly receivedBytes: () => number;
  /** The signal of the SDK's call. After its abort, the response gets no more time. */
  readonly signal: AbortSignal | undefined;
}

/**
 * Receiving this many bytes between two checks means that a large response is arriving, not just
 * pings.
 */
export const SENDING_BYTES = 16_384;

/** Short, so that a member that has just gone silent delays no failover. */
const QUEUED_CHECK_MS = 500;
/** Longer, because a large response is costly to repeat. */
const ARRIVING_CHECK_MS = 3_000;
/**
 * A response can wait behind one flow-control window of a watch's data, which takes 21 s at
 * 100 kB/s. The limit keeps a busy watch from hiding a member that never responds.
 */
const LONGEST_QUEUE_MS = 30_000;

/** Calls `passed` at this time, or later for as long as the connection keeps receiving data. */
export function deadlineOfTransfer(
  clock: Clock,
  time: number,
  passed: () => void,
  { receivedBytes, signal }: Transfer,
): Deadline {
  let timer: object | number | undefined;

  function expectData(withinMs: number, until: number): void {
    const expected = receivedBytes() + SENDING_BYTES;
    clock.clearTimeout(timer);
    timer = clock.setTimeout(() => {
      if (receivedBytes() < expected || clock.now() >= until || signal?.aborted === true)
        return passed();
      reportProgress(signal);
      expectData(withinMs, until);
    }, withinMs);
  }

  const leftMs = Math.max(0, time - clock.now());
  const checkMs = Math.min(QUEUED_CHECK_MS, leftMs);
  timer = clock.setTimeout(() => expectData(checkMs, time + LONGEST_QUEUE_MS), leftMs - checkMs);
  return {
    forGrpc: Infinity,
    clear: () => clock.clearTimeout(timer),
    responseBegan: () => expectData(ARRIVING_CHECK_MS, Infinity),
  };
}
