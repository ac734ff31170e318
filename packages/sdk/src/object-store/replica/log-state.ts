/** The store as it is at one position of the log. */

import type { StoreChange, StoredEntry } from "../../backend/index.ts";
import type { ResourceRef, Revision } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import { historyLength } from "../layout/keys.ts";
import { newId, type StoredRecord } from "../layout/records.ts";

/** The id makes it unique, even if the bucket is restored from a backup and positions repeat. */
export function revisionOf({ position, id }: Pick<StoredRecord, "position" | "id">): Revision {
  return `${position}-${id}` as Revision;
}

export function positionOf(revision: Revision): bigint {
  return BigInt(revision.slice(0, revision.indexOf("-")));
}

/** Holds the same envelopes as the SDK's cache, so it costs little memory. */
export class LogState {
  #position = 0;
  /** The size of all envelopes. */
  #bytes = 0;
  #history: string[] = [];
  readonly #entries = new Map<string, StoredEntry>();

  static of(checkpoint: StoredRecord): LogState {
    const state = new LogState();
    state.apply(checkpoint);
    state.#history = [...checkpoint.history];
    return state;
  }

  get position(): number {
    return this.#position;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The id of the last commit. */
  get id(): string | undefined {
    return this.#history.at(-1);
  }

  /** The id of the commit at a position. Undefined if that is in the future, or too long ago. */
  idAt(position: number): string | undefined {
    return this.#history[this.#history.length - 1 - (this.#position - position)];
  }

  hasCommitted(id: string): boolean {
    return this.#history.includes(id);
  }

  get(ref: ResourceRef): StoredEntry | undefined {
    return this.#entries.get(referenceKey(ref));
  }

  entries(): StoredEntry[] {
    return [...this.#entries.values()];
  }

  toCheckpoint(): StoredRecord {
    const history = [...this.#history];
    return { position: this.#position, id: newId(), history, changes: this.entries() };
  }

  /** Applies the next commit, and returns its changes as the change stream reports them. */
  apply(commit: StoredRecord): StoreChange[] {
    const ofCommit = revisionOf(commit);
    this.#position = commit.position;
    if (this.#history.push(commit.id) > historyLength) this.#history.shift();
    return commit.changes.map(({ ref, envelope, revision = ofCommit }): StoreChange => {
      const key = referenceKey(ref);
      this.#bytes += (envelope?.length ?? 0) - (this.#entries.get(key)?.envelope.length ?? 0);
      if (envelope === undefined) {
        this.#entries.delete(key);
        return { type: "remove", ref };
      }
      const entry = { ref, envelope, revision };
      this.#entries.set(key, entry);
      return { type: "put", entry };
    });
  }
}
