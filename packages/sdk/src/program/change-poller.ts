/** Turns the program's `changes` request, which never blocks, into a stream. */

import type { FeedEvent, Position } from "../backend/index.ts";
import type { Connection } from "./connection.ts";
import { missing, optionalField } from "./fields.ts";
import type { JsonObject } from "./message-reader.ts";
import { MAX_PAGES_WITHOUT_PROGRESS, PAGE_SIZE } from "./paging.ts";
import { ProtocolError } from "./protocol-error.ts";
import { decodeChange, decodePosition } from "./wire.ts";

interface ChangePage {
  readonly events: readonly FeedEvent[];
  /** Where the next request continues. Undefined after a gap, which ends the stream. */
  readonly after: Position | undefined;
  readonly more: boolean;
}

export class ChangePoller {
  readonly #connection: Connection;
  readonly #pollMs: number;
  readonly #sleepers = new Set<() => void>();
  /** Counted, so that a wake-up during a request is not lost. */
  #wakeUps = 0;
  #pagesWithoutProgress = 0;

  constructor(connection: Connection, pollMs: number) {
    this.#connection = connection;
    this.#pollMs = pollMs;
  }

  /** Polls at once. Call it whenever a new position becomes known. */
  wake(): void {
    this.#wakeUps++;
    for (const wake of this.#sleepers) wake();
  }

  async *follow(from: Position, signal: AbortSignal): AsyncGenerator<FeedEvent> {
    let after: Position | undefined = from;
    while (after !== undefined && !signal.aborted) {
      const wakeUps = this.#wakeUps;
      const page: ChangePage = await this.#request(after);
      yield* page.events;
      after = page.after;
      if (after !== undefined && !page.more && wakeUps === this.#wakeUps) await this.#sleep(signal);
    }
  }

  #request(after: Position): Promise<ChangePage> {
    const params = { after: `${after}`, limit: PAGE_SIZE };
    return this.#connection.request("changes", params, (result) => this.#parse(result, after));
  }

  #parse(result: JsonObject, after: Position): ChangePage {
    const reason = optionalField(result, "gap", "string");
    if (reason) return { events: [{ type: "gap", reason }], after: undefined, more: false };
    const events = (optionalField(result, "events", "list of objects") ?? []).map((event) => ({
      type: "changes" as const,
      position: decodePosition(event, "position") ?? missing("position"),
      changes: (optionalField(event, "changes", "list of objects") ?? []).map(decodeChange),
    }));
    // An event that was already delivered may be repeated.
    const fresh = events.filter(({ position }) => position > after);
    const more = optionalField(result, "more", "boolean") ?? false;
    this.#pagesWithoutProgress = more && fresh.length === 0 ? this.#pagesWithoutProgress + 1 : 0;
    if (this.#pagesWithoutProgress >= MAX_PAGES_WITHOUT_PROGRESS) {
      throw new ProtocolError(
        '"more" stays true although no new event comes: set it only when events remain',
      );
    }
    return { events: fresh, after: fresh.at(-1)?.position ?? after, more };
  }

  #sleep(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.#sleepers.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      const timer = setTimeout(wake, this.#pollMs);
      this.#sleepers.add(wake);
      signal.addEventListener("abort", wake);
    });
  }
}
