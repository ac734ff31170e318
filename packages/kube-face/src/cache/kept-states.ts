/**
 * The old states of a kind that unfinished lists still need. Each page would otherwise undo all
 * later changes again, or ask the store for the whole kind.
 */

import type { ListedState } from "./cached-object.ts";

/** A state holds on to the objects that have since been replaced, so only a few are kept. */
const maxStates = 8;
/** A client may never ask for its next page. In a cluster, its token lasts about this long. */
const unusedMs = 5 * 60_000;

interface Kept {
  readonly state: ListedState;
  readonly expiry: NodeJS.Timeout;
}

export class KeptStates {
  /** By resourceVersion, the least recently kept first. */
  readonly #kept = new Map<bigint, Kept>();

  get(resourceVersion: bigint): ListedState | undefined {
    return this.#kept.get(resourceVersion)?.state;
  }

  keep(resourceVersion: bigint, state: ListedState): void {
    this.forget(resourceVersion);
    const expiry = setTimeout(() => this.forget(resourceVersion), unusedMs).unref();
    this.#kept.set(resourceVersion, { state, expiry });
    const [oldest] = this.#kept.keys();
    if (oldest !== undefined && this.#kept.size > maxStates) this.forget(oldest);
  }

  forget(resourceVersion: bigint): void {
    clearTimeout(this.#kept.get(resourceVersion)?.expiry);
    this.#kept.delete(resourceVersion);
  }

  clear(): void {
    for (const resourceVersion of this.#kept.keys()) this.forget(resourceVersion);
  }
}
