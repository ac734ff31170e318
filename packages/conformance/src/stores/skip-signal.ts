/** Errors that end a check without a pass or a failure. */

import { causeChain } from "@engenho/sdk/internal";

/** Thrown by `context.skip`. Property tests wrap it, so look for it with {@link skipIn}. */
export class SkipSignal extends Error {
  override readonly name = "SkipSignal";
}

/** A time limit that something other than the backend explains. Checks pass it on like a skip. */
export class ExcusedTimeout extends SkipSignal {
  readonly excuse: string;

  constructor(message: string, excuse: string) {
    super(message);
    this.excuse = excuse;
  }
}

/** A child process does not have the stores of this process. */
export class OtherStoreSignal extends ExcusedTimeout {}

/** Thrown when a check finds that its requirement does not apply to this backend. */
export class NotApplicableSignal extends SkipSignal {}

/** Whether an error is a skip, or was caused by one. */
export function isSkip(error: unknown): boolean {
  return skipIn(error) !== undefined;
}

/** Finds the skip signal in an error or its causes. */
export function skipIn(error: unknown): SkipSignal | undefined {
  return causeChain(error).find((each) => each instanceof SkipSignal);
}
