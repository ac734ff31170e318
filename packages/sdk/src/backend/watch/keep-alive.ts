/** Keeps the process running while a reader waits for another program's write. */

import type { Capabilities, WatchOptions } from "../../contract/index.ts";
import { longestTimerMs } from "../async/timeout.ts";

/** A symbol passes through wrappers that copy the options, and other backends ignore it. */
const background = Symbol.for("engenho.backgroundWatch");

/**
 * Marks a watch that a package reads for its own purposes. The user's program is not waiting for
 * it, so it must not keep the process running.
 */
export function inBackground(options: WatchOptions): WatchOptions {
  return Object.assign({ [background]: true }, options);
}

/** Whether a reader that waits for this watch should keep the process running. */
export function awaitsOtherPrograms(
  { externalWrites, sharing }: Capabilities,
  options: WatchOptions,
): boolean {
  return (externalWrites || sharing === "shared") && !(background in options);
}

/** Counts waiting readers. They share one timer, because a timer costs as much as an event. */
export class KeepAlive {
  #readers = 0;
  /** It measures no time, so it does not belong to the store's clock. */
  #timer: ReturnType<typeof setInterval> | undefined;

  hold(): void {
    if (this.#readers++ === 0) this.#timer = setInterval(() => {}, longestTimerMs);
  }

  release(): void {
    if (--this.#readers === 0) clearInterval(this.#timer);
  }
}
