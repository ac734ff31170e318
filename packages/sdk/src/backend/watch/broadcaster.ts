/** Delivers changes to watches, and keeps recent ones so that a watch can resume. */

import type { Cursor } from "../../contract/index.ts";
import type { Entry } from "../cache/entry.ts";
import type { Position } from "../feed-event.ts";

/** One change of the store. */
export interface Change {
  readonly type: "added" | "modified" | "deleted";
  readonly entry: Entry;
  readonly cursor: Cursor;
  readonly position: Position | undefined;
}

/** Receives the broadcaster's notifications. No method may throw or block. */
export interface Subscriber {
  /** A change of any kind and namespace. */
  change(change: Change): void;
  /** The state was replaced, or changes were lost. */
  reset(reason: string): void;
  /** The store was closed (no error) or has failed. */
  end(error: Error | undefined): void;
}

/** The limits of the history that watches can resume from, in changes and in envelope bytes. */
const maxHistoryLength = 4_096;
const maxHistoryBytes = 16 * 1024 * 1024;

/** The sequence of a store's changes. A cursor has the form `<epoch>-<number of changes>`. */
export class Broadcaster {
  readonly #epoch: string;
  readonly #subscribers = new Set<Subscriber>();
  /** The latest changes, oldest first; the first one is number `#sequence - length + 1`. */
  #history: Change[] = [];
  #historyBytes = 0;
  #sequence = 0;
  #isHeld = false;

  constructor(epoch: string) {
    this.#epoch = epoch;
  }

  get subscriberCount(): number {
    return this.#subscribers.size;
  }

  /** The cursor after the latest change. */
  get cursor(): Cursor {
    return this.#cursorAt(this.#sequence);
  }

  /**
   * The cursor for replayed resources. A consumer that stops partway through a replay has an
   * incomplete state, so resuming from this cursor causes a reset.
   */
  get replayCursor(): Cursor {
    return `${this.cursor}-replay` as Cursor;
  }

  subscribe(subscriber: Subscriber): void {
    this.#subscribers.add(subscriber);
  }

  unsubscribe(subscriber: Subscriber): void {
    this.#subscribers.delete(subscriber);
  }

  publish(type: Change["type"], entry: Entry, position?: Position): void {
    if (this.#isHeld) return;
    this.#sequence++;
    const change = { type, entry, cursor: this.cursor, position };
    this.#history.push(change);
    this.#historyBytes += entry.envelope.length;
    this.#trimHistory();
    for (const subscriber of [...this.#subscribers]) subscriber.change(change);
  }

  /**
   * Returns the changes after a cursor, oldest first. Undefined if the cursor is unknown or too
   * old.
   */
  since(cursor: Cursor): readonly Change[] | undefined {
    const oldest = this.#sequence - this.#history.length;
    const sequence = Number(cursor.slice(this.#epoch.length + 1));
    if (!Number.isSafeInteger(sequence) || this.#cursorAt(sequence) !== cursor) return undefined;
    if (sequence < oldest || sequence > this.#sequence) return undefined;
    return this.#history.slice(sequence - oldest);
  }

  /** Resets every watch and clears the history. */
  reset(reason: string): void {
    if (this.#isHeld) return;
    this.#sequence++;
    this.#history = [];
    this.#historyBytes = 0;
    for (const subscriber of [...this.#subscribers]) subscriber.reset(reason);
  }

  /** Suppresses all notifications until {@link Broadcaster.release}. */
  hold(): void {
    this.#isHeld = true;
  }

  /** Resumes notifications, with one reset in place of everything that was suppressed. */
  release(reason: string): void {
    this.#isHeld = false;
    this.reset(reason);
  }

  end(error?: Error): void {
    for (const subscriber of [...this.#subscribers]) subscriber.end(error);
    this.#subscribers.clear();
  }

  #cursorAt(sequence: number): Cursor {
    return `${this.#epoch}-${sequence}` as Cursor;
  }

  /**
   * Drops the older half of the history when it is full, which is cheaper than dropping one change
   * at a time.
   */
  #trimHistory(): void {
    while (this.#history.length > maxHistoryLength || this.#historyBytes > maxHistoryBytes) {
      const kept = this.#history.length >> 1;
      this.#history = this.#history.slice(this.#history.length - kept);
      this.#historyBytes = this.#history.reduce((sum, { entry }) => sum + entry.envelope.length, 0);
    }
  }
}
