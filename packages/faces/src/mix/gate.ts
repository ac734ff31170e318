/** Keeps writes and reads of several parts apart, so that such a read shows one instant. */

import { BackendError } from "@engenho/sdk";

type Side = "write" | "read" | "restore";

/** A restore need not wait for earlier writes: the parts have received those, and keep the order themselves. */
const waitsFor: Readonly<Record<Side, readonly Side[]>> = {
  write: ["read", "restore"],
  read: ["write", "restore"],
  restore: ["read", "restore"],
};

interface Waiting {
  readonly side: Side;
  /** Begins at once: a write that comes later must not overtake it. */
  readonly begin: () => void;
}

/** Any number of writes at once, any number of reads, or one restore, in the order of arrival. */
export class Gate {
  readonly #active: Record<Side, number> = { write: 0, read: 0, restore: 0 };
  readonly #waiting: Waiting[] = [];

  /** @throws BackendError `aborted` if the signal is aborted before the task has begun. */
  run<T>(side: Side, task: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    if (this.#waiting.length === 0 && this.#isFree(side)) return this.#begin(side, task);
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const waiting: Waiting = {
      side,
      begin: () => {
        signal?.removeEventListener("abort", abort);
        resolve(this.#begin(side, task));
      },
    };
    const abort = (): void => {
      this.#waiting.splice(this.#waiting.indexOf(waiting), 1);
      reject(new BackendError("aborted", "the caller gave up", { cause: signal?.reason }));
      this.#admit();
    };
    signal?.addEventListener("abort", abort, { once: true });
    this.#waiting.push(waiting);
    return promise;
  }

  #isFree(side: Side): boolean {
    return waitsFor[side].every((other) => this.#active[other] === 0);
  }

  #begin<T>(side: Side, task: () => Promise<T>): Promise<T> {
    this.#active[side] += 1;
    // A third-party part may throw synchronously, which must not keep the gate shut.
    const running = (async () => task())();
    const leave = (): void => {
      this.#active[side] -= 1;
      this.#admit();
    };
    running.then(leave, leave);
    return running;
  }

  #admit(): void {
    while (this.#waiting[0] !== undefined && this.#isFree(this.#waiting[0].side))
      this.#waiting.shift()?.begin();
  }
}
