/** Facts and advice that may help with a failure, although they prove nothing. */

import { causeChain, thrownAt } from "@engenho/sdk/internal";
import type { CallRecord } from "../../stores/driver-calls/call-record.ts";
import type { StoreHistory } from "../../stores/history/call-history.ts";
import { backendErrorIn } from "../../stores/history/fault-judge.ts";
import { LimitError } from "../../stores/timing/result-timeout.ts";
import { errorLine } from "../../subject/error-line.ts";
import { sourceOf } from "../../subject/subject-source.ts";
import type { Subject } from "../../subject/subject.ts";
import type { Finding } from "../findings.ts";
import { callBehind, lastStreamError, thrownBy } from "./author-errors.ts";
import { describeHook } from "./describe-call.ts";
import { pendingRemark } from "./hangs.ts";
import { crashHooks, isFault } from "./model.ts";

/** A call that has thrown this often in a row is not merely slow. */
const repeatedErrors = 3;

const connectionFaults: ReadonlySet<string> = new Set(["networkFault", "disconnect", "restart"]);

/** The remarks on a failure that the author's calls do not explain. */
export function remarksOn(finding: Finding, store: StoreHistory): string[] {
  const { message, error, failureKind, at } = finding;
  const record = store.driverCalls;
  const calls = [...record.calls, ...record.laterCalls];
  const failedMs = at?.timeMs ?? performance.now();
  const failed = callBehind(calls, message, error);
  const stream = lastStreamError(calls);
  // An assertion's own place is in the suite, but it may wrap an error of the backend.
  const root = causeChain(error).at(-1);
  const place =
    root?.name === "AssertionError" || failed !== undefined ? undefined : thrownAt(root);
  const fault = failureKind === "stray" ? calls.findLast(isFault) : undefined;
  const mayBeSlow =
    causeChain(error).some((each) => each instanceof LimitError && each.mayBeSlow) &&
    failed === undefined &&
    !keepsThrowing(store, message, failedMs);
  const lastRejection = store.entries.findLast(({ isRejected }) => isRejected)?.result;
  const mayBackOff =
    !mayBeSlow &&
    backendErrorIn(lastRejection)?.retryable === true &&
    causeChain(error).some((each) => each instanceof LimitError) &&
    calls.some(({ method }) => connectionFaults.has(method));
  return [
    pendingRemark(record, failedMs),
    failed && thrownBy(failed).summary,
    place && `thrown at ${place}`,
    fault && `the last fault: ${describeHook(fault)}`,
    stream && !failed && `the change stream's last error: ${thrownBy(stream).summary}`,
    mayBeSlow && "if it is only slow, raise --timeout",
    mayBackOff &&
      "if its client pauses for longer before it reconnects, shorten that back-off or raise --timeout",
  ].flatMap((remark) => remark || []);
}

/** Whether the check, or the SDK on its behalf, spent its time on repeating a call that threw. */
function keepsThrowing(store: StoreHistory, message: string, failedMs: number): boolean {
  const rejections = store.entries.filter(({ isRejected }) => isRejected).slice(-repeatedErrors);
  if (rejections.some(({ result }) => message.includes(errorLine(result)))) return true;
  const settled = store.driverCalls.calls.filter(
    ({ handle, startedMs, end, isVoid }) =>
      handle && startedMs < failedMs && end < Infinity && !isVoid,
  );
  const last = settled.findLast(({ thrown }) => thrown);
  const repeats = settled
    .filter(({ handle, method }) => handle === last?.handle && method === last?.method)
    .slice(-repeatedErrors);
  return repeats.filter(({ thrown }) => thrown).length === repeatedErrors;
}

/** The suite cannot tell a store that loses data in a crash from a hook that copies it badly. */
export function copyRemarks({ calls, laterCalls }: CallRecord, subject: Subject): string[] {
  const copy = [...calls, ...laterCalls].find(
    ({ method }) => crashHooks.has(method) || method === "rollBack",
  );
  const source = sourceOf(subject);
  const isCopiedBySuite = source !== undefined && "exec" in source && source.template === undefined;
  if (copy === undefined || isCopiedBySuite) return [];
  const doubt =
    copy.method === "cutPower"
      ? "your `cutPower` hook did not copy all that was synced"
      : "your `copy` hook did not copy the whole store at one instant; in a subject, that hook is `crash`";
  return [`this store is a copy: either the backend is wrong, or ${doubt}`];
}
