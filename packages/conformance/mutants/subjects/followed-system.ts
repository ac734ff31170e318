/** An in-memory system with a change log, which drivers follow and other clients write to. */

import {
  type FeedEvent,
  type Position,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreChange,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";

/** One handle's connection to the system. */
export interface Connection {
  /** While it is pending, the handle receives no events. */
  outage?: Promise<void>;
}

/** The state that all handles of one store share. Other clients write to it directly. */
export class FollowedSystem {
  readonly state: Map<string, StoredEntry> = new Map();
  /** One event per position, starting at position 1. */
  readonly log: FeedEvent[] = [];
  handles = 0;
  /**
   * The events up to this position were discarded. A driver that needs one of them must report a
   * gap.
   */
  compactedTo = 0;
  /** The connection of each handle. */
  readonly connections: Set<Connection> = new Set();
  readonly #epoch: string;
  readonly #listeners = new Set<() => void>();

  constructor(epoch: string) {
    this.#epoch = epoch;
  }

  get position(): Position {
    return BigInt(this.log.length);
  }

  /**
   * The revision for the next position. It records whether a backend or another client made the
   * write.
   */
  nextRevision(by: "own" | "theirs" = "own"): Revision {
    return `${this.#epoch}-${by}-${this.log.length + 1}` as Revision;
  }

  put(ref: ResourceRef, envelope: Uint8Array, revision: Revision = this.nextRevision()): Written {
    const entry = { ref, envelope, revision };
    this.state.set(referenceKey(ref), entry);
    return { ...this.#append({ type: "put", entry }), revision };
  }

  remove(ref: ResourceRef): Written {
    this.state.delete(referenceKey(ref));
    return this.#append({ type: "remove", ref });
  }

  /** Replaces everything, and logs that as a gap. */
  replaceAll(entries: readonly StoredEntry[]): Written {
    this.state.clear();
    const revision = this.nextRevision();
    for (const entry of entries) this.state.set(referenceKey(entry.ref), { ...entry, revision });
    this.log.push({ type: "gap", reason: "everything was replaced" });
    return this.#notify();
  }

  /** Resolves once the log has more than `count` events, or the signal is aborted. */
  async beyond(count: number, signal: AbortSignal): Promise<void> {
    if (this.log.length > count || signal.aborted) return;
    await new Promise<void>((resolve) => {
      const end = (): void => {
        this.#listeners.delete(end);
        signal.removeEventListener("abort", end);
        resolve();
      };
      this.#listeners.add(end);
      signal.addEventListener("abort", end);
    });
  }

  #append(change: StoreChange): Written {
    this.log.push({ type: "changes", position: this.position + 1n, changes: [change] });
    return this.#notify();
  }

  #notify(): Written {
    for (const listener of [...this.#listeners]) listener();
    return { position: this.position };
  }
}

/** Whether another client, not a backend, created this revision. */
export function isExternal(revision: Revision): boolean {
  return revision.includes("-theirs-");
}
