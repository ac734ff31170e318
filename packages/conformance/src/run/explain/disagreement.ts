/** What the comparison of a record finds. */

import type { DriverCall, Item, LogEvent } from "../../stores/driver-calls/driver-call.ts";

/** A result that a plain map and log could not have given, or an error. */
export interface Disagreement {
  /** The rule that it breaks. It has no key or position, so that equal mistakes compare equal. */
  readonly rule: string;
  readonly summary: string;
  readonly call: DriverCall;
  /** The event of that call which is wrong. */
  readonly event?: LogEvent | undefined;
  /** The keys whose calls are shown. */
  readonly about?: readonly Item[];
  /** Other calls that prove it. */
  readonly evidence?: readonly (DriverCall | undefined)[];
}

/** When the wrong result arrived. */
export function timeOf({ call, event }: Disagreement): number {
  return event?.time ?? call.end;
}

/** Ends a comparison at its first disagreement, because the later ones often follow from it. */
export function onlyFirst([first]: Iterable<Disagreement>): Disagreement[] {
  return first === undefined ? [] : [first];
}
