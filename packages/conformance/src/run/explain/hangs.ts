/** Names the call of the author's code that had not settled when a check failed. */

import type { CallRecord } from "../../stores/driver-calls/call-record.ts";
import { longWaitMs, type Wait } from "../../stores/driver-calls/call-waits.ts";
import type { DriverCall } from "../../stores/driver-calls/driver-call.ts";
import { formatDuration } from "../../stores/timing/deadline.ts";
import type { Disagreement } from "./disagreement.ts";
import { methodOf, nameOf } from "./words.ts";

/** A client that obeys a signal may need this long to give up its request. */
const abortGraceMs = 500;

/**
 * Finds a call that outlived its store, or that ignored its signal. A call that the SDK has
 * repeated with success has held nothing up.
 */
export function findHang(record: CallRecord, failedMs: number): Disagreement | undefined {
  const wait = record.waits
    .pendingAt(failedMs)
    .filter(({ overtakenMs }) => overtakenMs > failedMs)
    .find((each) => each.settledMs === Infinity || ignoresSignal(each, failedMs));
  if (wait === undefined) return undefined;
  const { call } = wait;
  const summary = `${describe(call)} did not settle${signalAdvice(wait, failedMs)}`;
  const earlier = record.calls.filter(({ handle, end }) => handle && end < call.start);
  // A call that threw may have kept a lock.
  const evidence = [earlier.findLast(({ thrown }) => thrown), earlier.at(-1)];
  return { rule: "hang", summary, call, evidence };
}

/** Names a call that proves nothing, because it may be slow, or wait for the end of a fault. */
export function pendingRemark(record: CallRecord, failedMs: number): string | undefined {
  const waits = record.waits
    .pendingAt(failedMs)
    .filter(({ call }) => failedMs - call.startedMs >= longWaitMs);
  const wait = waits.find(({ overtakenMs }) => overtakenMs > failedMs) ?? waits[0];
  if (wait === undefined) return undefined;
  const duration = formatDuration(failedMs - wait.call.startedMs);
  const advice = signalAdvice(wait, failedMs);
  return `${describe(wait.call)} did not settle within ${duration}${advice && `, not even${advice}`}`;
}

function ignoresSignal({ call, abortedMs }: Wait, failedMs: number): boolean {
  // A SQL plugin's `query` gets no signal.
  return call.handle?.sqlCalls === undefined && abortedMs + abortGraceMs < failedMs;
}

function signalAdvice(wait: Wait, failedMs: number): string {
  return ignoresSignal(wait, failedMs)
    ? " after its signal was aborted: close that connection"
    : "";
}

function describe(call: DriverCall): string {
  const item = call.written?.length === 1 ? call.written[0] : call.target;
  return `${methodOf(call)}${item ? ` of ${nameOf(item)}` : ""}`;
}
