/** The watches of a life, and the cursors that it has come by: each is used again, soon or much later. */

import { BackendError, type Cursor, type ResourceFormat, type StoreBackend } from "@engenho/sdk";
import { assertEqual } from "../checkers/assertions.ts";
import { tellReference } from "./references.ts";
import type { Life } from "./life.ts";
import type { Random } from "./random.ts";
import { type Mark, type OpenWatch, Reader, type WatchRequest } from "./reader.ts";

/** So many cursors are kept; a new one takes the place of any other. */
const mostMarks = 40;

export class Watches {
  readonly #life: Life;
  readonly #readers = new Set<Reader>();
  readonly #marks: Mark[] = [];
  #count = 0;
  /** Whether nothing happens that would be a reason for a reset. */
  isCalm = false;

  constructor(life: Life) {
    this.#life = life;
  }

  get readers(): readonly Reader[] {
    return [...this.#readers];
  }

  countOf(backend: StoreBackend): number {
    return this.readers.filter((reader) => reader.backend === backend).length;
  }

  keep(mark: Mark): void {
    if (this.#marks.length < mostMarks) this.#marks.push(mark);
    // Early ones stay for long: the gaps between the places are uneven.
    else this.#marks[(this.#life.model.log.length * 7) % mostMarks] = mark;
  }

  /** What the cursor of a list stands for that shows so many changes. */
  markOf(
    cursor: Cursor,
    request: WatchRequest,
    text: string,
    at: number = this.#life.model.log.length,
  ): Mark {
    const { model, story } = this.#life;
    return {
      cursor,
      at,
      known: () => model.placesBefore(at),
      request,
      text: `${text} in step ${story.length}`,
    };
  }

  get marks(): readonly Mark[] {
    return [...this.#marks];
  }

  forgetMarks(): void {
    this.#marks.length = 0;
  }

  /** Reads all that came since a cursor, and closes the watch. */
  async resume(request: WatchRequest, since: Mark, bufferLimit?: number): Promise<Reader> {
    return await this.finish(await this.open(request, since, bufferLimit));
  }

  async finish(reader: Reader): Promise<Reader> {
    await reader.settle();
    await this.shut(reader, ["close"]);
    return reader;
  }

  anyMark(random: Random): Mark | undefined {
    return this.#marks[random.below(this.#marks.length)];
  }

  /** Opens a watch by the handle that is called. */
  async open(
    request: WatchRequest,
    since?: Mark,
    bufferLimit?: number,
    stop?: OpenWatch["stop"],
  ): Promise<Reader> {
    const { backend } = this.#life;
    const { kind, namespace, format } = request;
    const place = namespace === undefined ? "" : ` in ${JSON.stringify(namespace)}`;
    const name = `watch ${++this.#count} (${tellReference({ kind, name: "*" })}${place} as ${format}${since === undefined ? "" : `, since the cursor ${since.text}`})`;
    const at = this.#life.model.log.length;
    const abort = new AbortController();
    const options = {
      signal: abort.signal,
      ...(since !== undefined && { since: since.cursor }),
      ...(bufferLimit !== undefined && { bufferLimit }),
    };
    const watch = await this.#life.longAnswer(
      name,
      backend.watch(kind, namespace, format, options),
    );
    const opened = { backend, watch, request, name, abort, since, at, stop };
    const reader = new Reader(this.#life, opened);
    this.#readers.add(reader);
    return reader;
  }

  /** Waits until every reader that reads has all that is there. */
  async settle(): Promise<void> {
    for (const reader of this.#readers) await reader.settle();
  }

  /** Ends a watch in one of the ways that there are. */
  async shut(reader: Reader, ways: readonly ("close" | "abort")[]): Promise<void> {
    for (const way of ways) {
      if (way === "abort") reader.abort.abort();
      else await this.#life.answer(`close of ${reader.name}`, reader.watch.close());
    }
    this.#readers.delete(reader);
    assertEqual(
      await reader.ended(),
      undefined,
      `${reader.name}, ended by ${ways.join(" and ")}: error`,
    );
  }

  /** After handles are closed: every watch of theirs ends. */
  async ended(backend?: StoreBackend, isFailed = false): Promise<void> {
    for (const reader of this.readers) {
      if (backend !== undefined && reader.backend !== backend) continue;
      this.#readers.delete(reader);
      const error = await reader.ended();
      const code = BackendError.is(error) ? error.code : error;
      const due = isFailed ? "unavailable" : undefined;
      assertEqual(
        code,
        due,
        `${reader.name} of a store that is ${isFailed ? "failed" : "closed"} (WATCH-024): error`,
      );
    }
  }

  /** Has held readers read on, so that nothing waits for them. */
  release(): void {
    for (const reader of this.#readers) reader.hold(false);
  }
}

/** Any watch that can be asked for; of a cursor that is for one watch only, that one. */
export function anyRequest(life: Life, random: Random, since?: Mark): WatchRequest {
  const kind = random.pick(life.population.kinds);
  const namespace = random.chance(0.5) ? undefined : random.pick(life.population.namespaces);
  const format = (of: string): ResourceFormat => life.format(random, of);
  return since?.request === undefined
    ? { kind, namespace, format: format(kind) }
    : { ...since.request, format: format(since.request.kind) };
}
