/** Identifies where a failure came from, so that failures are compared without their messages. */

import { AssertionError } from "node:assert";
import { BackendError, type ErrorCode } from "@engenho/sdk";
import { causeChain } from "../subject/error-line.ts";
import { ruledOutBy, violatedBy } from "./violations.ts";

/** These codes report a fault of the backend, whichever call or assertion meets it. */
const faultCodes: ReadonlySet<ErrorCode> = new Set([
  "internal",
  "corrupt",
  "unavailable",
  "timeout",
  "permission_denied",
]);

/** Frames that all assertions share. They go by name, because the published files are bundled. */
const helperFrame =
  /^ +at (?:async )?(?:fail|violate|enforcing|hitLimit|settleUnlessIdle|with\w+Timeout|assert(?:Equal|Bytes|SameEnvelope|Reference|Details|Rejects|Resolves)?)(?:\$?\d+)? /;

/** The requirement that a wrong answer violates. Such a fault is no answer. */
export function violationOf(error: unknown): string | undefined {
  const isFault = causeChain(error).some(
    (each) => BackendError.is(each) && faultCodes.has(each.code),
  );
  return isFault ? undefined : violatedBy(error);
}

/** Whether two errors violate the same requirement, or else come from the same place. */
export function hasSameCause(one: unknown, other: unknown): boolean {
  if (ruledOutBy(one) !== ruledOutBy(other)) return false;
  return (violationOf(one) ?? originOf(one)) === (violationOf(other) ?? originOf(other));
}

/** The code and place of the innermost error, such as `internal of get at driver.ts:12:5`. */
export function originOf(error: unknown): string | undefined {
  const chain = causeChain(error);
  const root = chain.at(-1);
  const frames = String(root?.stack).matchAll(/^ +at (?!.*\bnode:).*?([^/\\]+:\d+:\d+)\)?$/gm);
  const places = [...frames]
    .filter(([frame]) => !helperFrame.test(frame))
    .map(([, place]) => place);
  // A client throws all of a server's errors from one line, so the place alone says too little.
  // But a fault that calls only pass on under another code, as from a change stream, has no verb.
  const rejections = chain.filter((each) => BackendError.is(each));
  const rejection = rejections.find((each) => each.code === rejections.at(-1)?.code);
  const code = rejection && `${rejection.code} of ${rejection.verb ?? "a call"}`;
  if (places.length === 0) return code;
  // An assertion is often in a helper, whose caller decides what it means.
  const depth = root instanceof AssertionError ? 2 : 1;
  return `${code ?? root?.name} at ${places.slice(0, depth).join(", ")}`;
}
