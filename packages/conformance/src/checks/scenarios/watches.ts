/** A scenario's open watches, and the cursors that it has saved for later steps. */

import { BackendError, type Cursor, type ResourceFormat, type StoreBackend } from "@engenho/sdk";
import { assertEqual } from "../assertions.ts";
import { nameWatch } from "../../stores/history/call-history.ts";
import type { Random } from "./random.ts";
import type { OpenWatch, SavedCursor, WatchRequest } from "./open-watch.ts";
import { Reader } from "./reader.ts";
import { describeReference } from "./references.ts";
import type { WatchHost } from "./watch-host.ts";
import { enforcing } from "../violations.ts";

/** The number of cursors to keep. Beyond it, a new cursor replaces an old one. */
const maxSavedCursors = 40;

export class Watches {
  readonly #scenario: WatchHost;
  readonly #readers = new Set<Reader>();
  readonly #savedCursors: SavedCursor[] = [];
  #count = 0;
  /** Whether a reset is a failure, because nothing in the scenario justifies one. */
  forbidsResets = false;

  constructor(scenario: WatchHost) {
    this.#scenario = scenario;
  }

  get readers(): readonly Reader[] {
    return [...this.#readers];
  }

  countOf(backend: StoreBackend): number {
    return this.readers.filter((reader) => reader.backend === backend).length;
  }

  keep(mark: SavedCursor): void {
    if (this.#savedCursors.length < maxSavedCursors) this.#savedCursors.push(mark);
    // Replace slots unevenly, so that some early cursors survive for a long time.
    else this.#savedCursors[(this.#scenario.model.log.length * 7) % maxSavedCursors] = mark;
  }

  /** Describes the cursor of a list that reflects the store's first `at` changes. */
  describeCursor(
    cursor: Cursor,
    request: WatchRequest,
    text: string,
    at: number = this.#scenario.model.log.length,
  ): SavedCursor {
    const { model, trace } = this.#scenario;
    return {
      cursor,
      at,
      known: () => model.placesBefore(at),
      request,
      text: `${text} in step ${trace.length}`,
    };
  }

  get savedCursors(): readonly SavedCursor[] {
    return [...this.#savedCursors];
  }

  forgetCursors(): void {
    this.#savedCursors.length = 0;
  }

  /** Resumes from a cursor, reads until the watch has caught up, and closes it. */
  async resume(request: WatchRequest, since: SavedCursor, bufferLimit?: number): Promise<Reader> {
    return await this.finish(await this.open(request, since, bufferLimit));
  }

  async finish(reader: Reader): Promise<Reader> {
    await reader.settle();
    await this.end(reader, ["close"]);
    return reader;
  }

  anySavedCursor(random: Random): SavedCursor | undefined {
    return this.#savedCursors[random.below(this.#savedCursors.length)];
  }

  /** Opens a watch on the current handle. */
  async open(
    request: WatchRequest,
    since?: SavedCursor,
    bufferLimit?: number,
    stop?: OpenWatch["stop"],
  ): Promise<Reader> {
    const { backend } = this.#scenario;
    const { kind, namespace, format } = request;
    const place = namespace === undefined ? "" : ` in ${JSON.stringify(namespace)}`;
    const number = ++this.#count;
    const name = `watch ${number} (${describeReference({ kind, name: "*" })}${place} as ${format}${since === undefined ? "" : `, resumed from the cursor ${since.text}`})`;
    const at = this.#scenario.model.log.length;
    const abort = new AbortController();
    const options = {
      signal: abort.signal,
      ...(since !== undefined && { since: since.cursor }),
      ...(bufferLimit !== undefined && { bufferLimit }),
    };
    const watch = await this.#scenario.awaitLongCall(
      name,
      backend.watch(kind, namespace, format, options),
    );
    nameWatch(watch, `watch ${number}`);
    const opened = { backend, watch, request, name, abort, since, at, stop };
    const reader = new Reader(this.#scenario, this, opened);
    this.#readers.add(reader);
    return reader;
  }

  /** Waits until every reader that is not stalled has caught up. */
  async settle(): Promise<void> {
    for (const reader of this.#readers) await reader.settle();
  }

  /** Ends a watch by closing or aborting it, in the given order. */
  async end(reader: Reader, ways: readonly ("close" | "abort")[]): Promise<void> {
    for (const way of ways) {
      if (way === "abort") reader.abort();
      else await this.#scenario.awaitCall(`close of ${reader.name}`, reader.close());
    }
    this.#readers.delete(reader);
    const error = await reader.ended();
    const what = `the error from the iteration of ${reader.name} after ${ways.join(" and ")}`;
    enforcing(ways[0] === "abort" ? "WATCH-023" : "WATCH-022", () =>
      assertEqual(error, undefined, what),
    );
  }

  /** Checks that the watches of a closed or failed handle have ended. Default: of every handle. */
  async ended(backend?: StoreBackend, isFailed = false): Promise<void> {
    for (const reader of this.readers) {
      if (backend !== undefined && reader.backend !== backend) continue;
      this.#readers.delete(reader);
      const error = await reader.ended();
      const code = BackendError.is(error) ? error.code : error;
      const expected = isFailed ? "unavailable" : undefined;
      enforcing("WATCH-024", () =>
        assertEqual(
          code,
          expected,
          `the error from the iteration of ${reader.name} after the store ${isFailed ? "failed" : "was closed"} (WATCH-024)`,
        ),
      );
    }
  }

  /** Lets all stalled readers continue. */
  release(): void {
    for (const reader of this.#readers) reader.hold(false);
  }
}

/** A random watch request. A cursor that is tied to a scope keeps that scope. */
export function anyRequest(scenario: WatchHost, random: Random, since?: SavedCursor): WatchRequest {
  const kind = random.pick(scenario.population.kinds);
  const namespace = random.chance(0.5) ? undefined : random.pick(scenario.population.namespaces);
  const format = (of: string): ResourceFormat => scenario.format(random, of);
  return since?.request === undefined
    ? { kind, namespace, format: format(kind) }
    : { ...since.request, format: format(since.request.kind) };
}
