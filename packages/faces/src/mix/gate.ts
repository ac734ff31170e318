/**
 * A lock that pauses writes while several parts are read, so that the read shows a single point in
 * time.
 */

import { BackendError } from "@engenho/sdk";

type Mode = "write" | "read" | "restore";

/**
 * A restore need not wait for earlier writes. The parts have already received them and keep them in
 * order.
 */
const waitsFor: Readonly<Record<Mode, readonly Mode[]>> = {
  write: ["read", "restore"],
  read: ["write", "restore"],
  restore: ["read", "restore"],
};

interface Waiting {
  readonly mode: Mode;
  /** Starts the task synchronously, so that a later write cannot overtake it. */
  readonly begin: () => void;
}

/**
 * Admits any number of writes, any number of reads, or one restore at a time, in order of arrival.
 */
export class Gate {
  readonly #active: Record<Mode, number> = { write: 0, read: 0, restore: 0 };
  readonly #waiting: Waiting[] = [];

  /** @throws BackendError `aborted` if the signal is aborted before the task has begun. */
  run<T>(mode: Mode, task: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    if (this.#waiting.length === 0 && this.#isFree(mode)) return this.#begin(mode, task);
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const waiting: Waiting = {
      mode,
      begin: () => {
        signal?.removeEventListener("abort", abort);
        resolve(this.#begin(mode, task));
      },
    };
    const abort = (): void => {
      this.#waiting.splice(this.#waiting.indexOf(waiting), 1);
      reject(
        new BackendError("aborted", "the caller aborted the operation", { cause: signal?.reason }),
      );
      this.#admit();
    };
    signal?.addEventListener("abort", abort, { once: true });
    this.#waiting.push(waiting);
    return promise;
  }

  #isFree(mode: Mode): boolean {
    return waitsFor[mode].every((other) => this.#active[other] === 0);
  }

  #begin<T>(mode: Mode, task: () => Promise<T>): Promise<T> {
    this.#active[mode] += 1;
    // A third-party part may throw synchronously, which must still release the lock.
    const running = Promise.try(task);
    const leave = (): void => {
      this.#active[mode] -= 1;
      this.#admit();
    };
    running.then(leave, leave);
    return running;
  }

  #admit(): void {
    while (this.#waiting[0] !== undefined && this.#isFree(this.#waiting[0].mode))
      this.#waiting.shift()?.begin();
  }
}
