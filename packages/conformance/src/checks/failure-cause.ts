/** Identifies where a failure came from, so that failures with varying messages compare equal. */

import { AssertionError } from "node:assert";
import { BackendError, type ErrorCode } from "@engenho/sdk";
import { causeChain, isOurPlace, stackPlaces } from "@engenho/sdk/internal";
import { fingerprintOf } from "./error-fingerprint.ts";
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

/**
 * The code and place of the innermost error, such as `internal of get at driver.ts:12:5`. An
 * author's error also has its fingerprint.
 */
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
  const ref = rejections.find((each) => each.ref !== undefined)?.ref;
  const which = root !== undefined && isAuthors(root) ? ` (${fingerprintOf(root, ref)})` : "";
  if (places.length === 0) return code && code + which;
  // An assertion is often in a helper, whose caller decides what it means.
  const depth = root instanceof AssertionError ? 2 : 1;
  return `${code ?? root?.name} at ${places.slice(0, depth).join(", ")}${which}`;
}

/** The SDK and the suite throw each of their errors from a line of its own. */
function isAuthors(error: Error): boolean {
  if (error instanceof AssertionError) return false;
  // The SDK makes the errors that stand for a driver program's reply, or for a thrown string.
  if (error.cause !== undefined || /^ +at responseError\b/m.test(String(error.stack))) return true;
  const place = stackPlaces(String(error.stack)).find((each) => !each.startsWith("node:"));
  return place === undefined || !isOurPlace(place);
}
