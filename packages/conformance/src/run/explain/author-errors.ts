/** Finds the call of the author's code whose error made a check fail. */

import { BackendError } from "@engenho/sdk";
import { causeChain, thrownAt } from "@engenho/sdk/internal";
import { fingerprintOf } from "../../checks/error-fingerprint.ts";
import type { DriverCall } from "../../stores/driver-calls/driver-call.ts";
import { formatDuration } from "../../stores/timing/deadline.ts";
import type { Disagreement } from "./disagreement.ts";
import { describeError, methodOf, nameOf } from "./words.ts";

const streamMethods: ReadonlySet<string> = new Set(["changes", "sync", "latest", "readAfter"]);

/** The calls that threw, except for conflicts, which are results. */
export function failedCalls(calls: readonly DriverCall[]): DriverCall[] {
  return calls.filter(({ handle, thrown, isVoid }) => {
    if (handle === undefined || thrown === undefined || isVoid) return false;
    return !BackendError.is(thrown.error, "conflict") && !BackendError.is(thrown.error, "aborted");
  });
}

/** The SDK copies errors, and many assertions only quote them, so their text is compared too. */
export function callBehind(
  calls: readonly DriverCall[],
  message: string,
  error: unknown,
): DriverCall | undefined {
  const stacks = new Set(causeChain(error).map(({ stack }) => stack));
  const isQuoted = ({ thrown }: DriverCall): boolean => {
    const reason = BackendError.from(thrown?.error).reason.slice(0, 80);
    // A short reason, such as a status code, could appear anywhere by chance.
    return reason.length > 3 ? message.includes(reason) : message.endsWith(`: ${reason}`);
  };
  const failed = failedCalls(calls);
  const isCause = ({ thrown }: DriverCall): boolean =>
    thrown?.error instanceof Error && stacks.has(thrown.error.stack);
  return failed.find(isCause) ?? failed.find(isQuoted);
}

/** The SDK reconnects after such an error, so a check may only see what it delays. */
export function lastStreamError(calls: readonly DriverCall[]): DriverCall | undefined {
  return failedCalls(calls).findLast(({ method }) => streamMethods.has(method));
}

/** Says how often and how long a call was repeated, because its error may be the server's. */
export function attemptLines(call: DriverCall, history: readonly DriverCall[]): string[] {
  const keyOf = ({ target, written, argument }: DriverCall): unknown =>
    (target ?? written?.[0])?.key ?? argument;
  const attempts = failedCalls(history).filter(
    (each) => each.method === call.method && keyOf(each) === keyOf(call),
  );
  const spanMs = (attempts.at(-1)?.startedMs ?? 0) - call.startedMs;
  if (attempts[0] !== call || spanMs < 1_000) return [];
  return [`(this call threw in ${attempts.length} attempts over ${formatDuration(spanMs)})`];
}

export function thrownBy(call: DriverCall): Disagreement {
  const { written = [], target, batch = [], thrown, method } = call;
  const isOneKey = written.length === 1 && batch.length <= 1 && method !== "replaceAll";
  const item = isOneKey ? written[0] : target;
  const place = thrownAt(thrown?.error);
  const text = describeError(thrown?.error);
  const summary = `${methodOf(call)}${item ? ` of ${nameOf(item)}` : ""} threw ${text}${place ? ` (at ${place})` : ""}`;
  const root = causeChain(thrown?.error).at(-1) ?? thrown?.error;
  const rule = `${fingerprintOf(root, (item ?? written[0])?.ref)} ${place ?? ""}`;
  return { rule, summary, call, about: item ? [item] : [] };
}
