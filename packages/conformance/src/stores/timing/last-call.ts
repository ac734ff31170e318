/** Records the latest backend call in shared memory, so that the watchdog thread can report it. */

import { currentScope } from "../leaks/requirement-scope.ts";

const capacity = 64;
const encoder = new TextEncoder();

/** Text such as `CORE-044 apply`, in UTF-8 and padded with NULs. Empty before the first call. */
export const lastCall: Uint8Array = new Uint8Array(new SharedArrayBuffer(capacity));

/** Its only element counts the backend calls that have not settled. */
export const runningCalls: Int32Array = new Int32Array(new SharedArrayBuffer(4));

let calls = 0;

/** The number of backend calls that this process has made. */
export function callsMade(): number {
  return calls;
}

/** Records a call for the current requirement. Call `noteCallEnd` when it settles. */
export function noteLastCall(verb: string): void {
  calls++;
  Atomics.add(runningCalls, 0, 1);
  const { written } = encoder.encodeInto(`${currentScope()?.id ?? ""} ${verb}`.trim(), lastCall);
  lastCall.fill(0, written);
}

export function noteCallEnd(): void {
  Atomics.sub(runningCalls, 0, 1);
}
