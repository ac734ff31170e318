/** How a check says that it cannot be made here. */

/** Thrown by `context.skip`; passes through the wrappers of property tests as a cause. */
export class SkipSignal extends Error {
  override readonly name = "SkipSignal";
}

/** Thrown where a limit is hit on a slow machine: what the backend would have done is not known. */
export class NotJudgedSignal extends SkipSignal {}

/** Whether an error is a skip, or was caused by one. */
export function isSkip(error: unknown): boolean {
  return skipIn(error) !== undefined;
}

/** The skip that an error is, or was caused by. */
export function skipIn(error: unknown): SkipSignal | undefined {
  let current = error;
  for (let depth = 0; depth < 8 && current instanceof Error; depth++) {
    if (current instanceof SkipSignal) return current;
    current = current.cause;
  }
  return undefined;
}
