/** What the suite has to do differently on a runtime other than Node. */

import type { Socket } from "node:net";

export type AnyFunction = (...values: never[]) => unknown;

/** A resource that has just been created. */
export interface NewHandle {
  /** For messages: `a timer`. */
  readonly what: string;
  readonly isAlive: () => boolean;
  readonly timer?: NodeJS.Timeout;
  readonly stream?: Socket;
}

/** @param below The handle's origin is the stack below this function. */
export type HandleListener = (handle: NewHandle, below: AnyFunction) => void;

/**
 * Runs before a call of the runtime's own API changes a file.
 *
 * @param replaced The file, if the call replaces its whole content in place.
 */
type FileListener = (replaced: unknown) => void;

export interface Runtime {
  /** Whether `followTimers` also reports those that the runtime's built-in modules create. */
  readonly showsOwnTimers: boolean;
  /** Wraps globals for good. It comes before the subject loads, which may keep what it finds. */
  install(): void;
  /** Reports each new timer, until the returned function is called. */
  followTimers(listener: HandleListener): () => void;
  /** Soon runs the callback of a timer that `followTimers` has reported. */
  fireEarly(timer: NodeJS.Timeout): void;
  /** Wraps the runtime's own API for files. */
  followFileCalls(listener: FileListener): void;
}
