/** Errors that end a check without a pass or a failure. */

/** Thrown by `context.skip`. Property tests wrap it, so look for it with {@link skipIn}. */
export class SkipSignal extends Error {
  override readonly name = "SkipSignal";
}

/** Thrown when a timeout expires on an overloaded machine. The result is inconclusive. */
export class InconclusiveSignal extends SkipSignal {}

/** Thrown when a check finds that its requirement does not apply to this backend. */
export class NotApplicableSignal extends SkipSignal {}

/** Whether an error is a skip, or was caused by one. */
export function isSkip(error: unknown): boolean {
  return skipIn(error) !== undefined;
}

/** Finds the skip signal in an error or its causes. */
export function skipIn(error: unknown): SkipSignal | undefined {
  let current = error;
  for (let depth = 0; depth < 8 && current instanceof Error; depth++) {
    if (current instanceof SkipSignal) return current;
    current = current.cause;
  }
  return undefined;
}
