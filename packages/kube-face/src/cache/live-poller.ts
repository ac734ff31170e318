/**
 * Polls the live view of watched objects. A store reports changed manifests, but not a changed
 * status.
 */

import type { CachedObject } from "./cached-object.ts";

const pollMs = 1_000;

type Scope = (object: CachedObject) => boolean;

/**
 * Reads each object once a round, however many watches include it, and does nothing while there is
 * no watch.
 */
export class LivePoller {
  readonly #refresh: (isDue: Scope) => Promise<void>;
  readonly #watches = new Set<{ readonly scope: Scope }>();
  /** True from the start of a pause to the end of the round that follows it. */
  #isScheduled = false;
  #rounds = 0;

  constructor(refresh: (isDue: Scope) => Promise<void>) {
    this.#refresh = refresh;
  }

  /** Polls the objects in scope until the returned function is called. */
  add(scope: Scope): () => void {
    const watch = { scope };
    this.#watches.add(watch);
    this.#schedule();
    return () => void this.#watches.delete(watch);
  }

  #schedule(): void {
    if (this.#watches.size === 0 || this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => void this.#poll(), pollMs).unref();
  }

  async #poll(): Promise<void> {
    const watches = [...this.#watches];
    // Reading a whole object is a request to a cluster, so those are read in every second round.
    const includesObjects = ++this.#rounds % 2 === 0;
    const isDue: Scope = (object) =>
      (includesObjects || object.management === "status") &&
      watches.some(({ scope }) => scope(object));
    // If the system is unavailable, clients keep the last view until a later poll succeeds.
    await this.#refresh(isDue).catch(() => {});
    this.#isScheduled = false;
    this.#schedule();
  }
}
