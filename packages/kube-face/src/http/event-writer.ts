/**
 * Writes the events of one watch, as fast as its client reads and without blocking other requests.
 */

import type { Writable } from "node:stream";
import { systemClock } from "@engenho/sdk";
import { TimeSlices } from "@engenho/sdk/internal";
import type { JsonObject } from "../values/json.ts";

/** A client that falls this far behind is disconnected. */
const maxBacklogBytes = 64 * 1024 * 1024;

const slices = TimeSlices.of(systemClock);

export interface WatchEvent {
  readonly type: string;
  readonly object: JsonObject;
}

interface Batch {
  readonly events: Iterable<WatchEvent>;
  readonly bytes: number;
}

export class EventWriter {
  readonly #output: Writable;
  readonly #backlog: Batch[] = [];
  /** How far the changes have got ahead of the client. */
  #backlogBytes = 0;
  #isWriting = false;
  #isEnding = false;

  /** @param output Receives each event in one write. */
  constructor(output: Writable) {
    this.#output = output;
  }

  /**
   * @param events Read only when it is their turn, so a generator costs no memory until then.
   * @param bytes What they count towards the limit of the backlog.
   */
  add(events: Iterable<WatchEvent>, bytes = 0): void {
    if (this.#isEnding || !this.#isOpen) return;
    this.#backlog.push({ events, bytes });
    this.#backlogBytes += bytes;
    if (this.#backlogBytes > maxBacklogBytes) this.#output.destroy();
    else if (!this.#isWriting) this.#writeBacklog().catch(() => this.#output.destroy());
  }

  /**
   * Yields the items that a watch starts with, and counts each as the client's progress. Otherwise
   * no client would get through a large initial state of a busy kind.
   */
  *counting<T>(items: Iterable<T>, bytesOf: (item: T) => number): Generator<T> {
    for (const item of items) {
      yield item;
      this.#advance(bytesOf(item));
    }
  }

  /** Ends the stream after the events that were already added. */
  end(): void {
    this.#isEnding = true;
    if (!this.#isWriting && this.#isOpen) this.#output.end();
  }

  get #isOpen(): boolean {
    return !this.#output.writableEnded && !this.#output.destroyed;
  }

  #advance(bytes: number): void {
    this.#backlogBytes = Math.max(0, this.#backlogBytes - bytes);
  }

  async #writeBacklog(): Promise<void> {
    this.#isWriting = true;
    while (this.#backlog.length > 0) {
      for (const { events, bytes } of this.#backlog.splice(0)) {
        for (const event of events) {
          if (!this.#isOpen) return;
          if (!this.#output.write(`${JSON.stringify(event)}\n`)) await drained(this.#output);
          if (slices.isOver) await slices.pause();
        }
        this.#advance(bytes);
      }
    }
    this.#isWriting = false;
    if (this.#isEnding) this.end();
  }
}

function drained(output: Writable): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      output.off("drain", done).off("close", done);
      resolve();
    };
    output.on("drain", done).on("close", done);
  });
}
