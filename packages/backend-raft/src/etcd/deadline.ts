/** Converts deadlines on an injectable clock for grpc-js, which uses only real time. */

import { type Clock, systemClock } from "@engenho/sdk";

/** The deadline of a call or a wait. */
export interface Deadline {
  /** The deadline to pass to grpc-js, which forwards it to the server. */
  readonly forGrpc: number;
  /** Releases the timer. Call it when the operation ends, in time or not. */
  readonly clear: () => void;
  /** Call it when the headers of the response arrive. */
  readonly responseBegan?: () => void;
}

/**
 * Creates a deadline at a time on `clock`. With a test clock, grpc-js gets no deadline, and
 * `passed` is called when the time is reached.
 */
export function deadlineAt(clock: Clock, time: number, passed: () => void): Deadline {
  const left = time - clock.now();
  if (clock === systemClock) return { forGrpc: Date.now() + left, clear: () => {} };
  const timer = clock.setTimeout(passed, left);
  return { forGrpc: Infinity, clear: () => clock.clearTimeout(timer) };
}
