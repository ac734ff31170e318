/** Reads a watch one event at a time. */

import {
  type Cursor,
  formatReference,
  type Resource,
  type ResourceFormat,
  type StoreBackend,
  type Watch,
  type WatchEvent,
  type WatchOptions,
} from "@engenho/sdk";
import { assertResolves, fail } from "./assertions.ts";
import { recordWatchCall, recordWatchEvent } from "../stores/history/call-history.ts";
import { withResultTimeout } from "../stores/timing/result-timeout.ts";
import { noteProgress } from "../stores/leaks/requirement-scope.ts";

/** A change event, as opposed to a bookmark or a reset. */
export type ChangeEvent = Extract<WatchEvent, { readonly resource: Resource }>;

/** A watch's initial state. */
export interface InitialState {
  readonly added: readonly ChangeEvent[];
  /** The cursor of the bookmark that ends it. */
  readonly cursor: Cursor;
  /** The position of that bookmark. */
  readonly position: string | undefined;
}

/** Pulls events on demand, and records them in the history of calls. */
export class WatchRecorder {
  readonly watch: Watch;
  #iterator: AsyncIterator<WatchEvent> | undefined;
  #last: WatchEvent | undefined;

  constructor(watch: Watch) {
    this.watch = watch;
  }

  /**
   * Creates the watch's iterator, as entering a `for await` loop does. The first `pull` does this
   * too.
   */
  start(): AsyncIterator<WatchEvent> {
    return (this.#iterator ??= this.watch[Symbol.asyncIterator]());
  }

  /** The iterator's next result, without a timeout. */
  async pull(): Promise<IteratorResult<WatchEvent>> {
    try {
      const result = await this.start().next();
      recordWatchEvent(this.watch, result.done === true ? undefined : result.value);
      if (result.done !== true) noteProgress();
      return result;
    } catch (error) {
      recordWatchEvent(this.watch, error, true);
      throw error;
    }
  }

  /** Closes the watch. */
  close(): Promise<void> {
    return recordWatchCall(this.watch, "close", () => this.watch.close());
  }

  /** Aborts the signal that the watch was opened with. */
  abort(controller: AbortController): void {
    recordWatchCall(this.watch, "abortSignal", () => controller.abort());
  }

  /** The next event. Fails if the iteration ends or no event arrives in time. */
  async next(what: string): Promise<WatchEvent> {
    const result = await withResultTimeout(
      this.pull(),
      `${what}: no event arrived${this.#afterLast()}`,
    );
    if (result.done === true)
      fail(`${what}: the watch ended instead of delivering an event${this.#afterLast()}`);
    this.#last = result.value;
    return result.value;
  }

  /** The next change event. Skips bookmarks, which may come at any time, and fails on a reset. */
  async nextChange(what: string): Promise<ChangeEvent> {
    for (;;) {
      const event = await this.next(what);
      if (event.type === "reset")
        return fail(`${what}: expected a change, got a reset (${event.reason})`);
      if (event.type !== "bookmark") return event;
    }
  }

  /** Reads the initial state: `added` events up to the first bookmark. */
  async initialState(what: string): Promise<InitialState> {
    const added: ChangeEvent[] = [];
    for (;;) {
      const event = await this.next(`${what}: initial state`);
      if (event.type === "bookmark")
        return { added, cursor: event.cursor, position: event.position };
      if (event.type !== "added")
        return fail(`${what}: the initial state contains a "${event.type}" event`);
      added.push(event);
    }
  }

  /** Reads until the iteration rejects. */
  async drain(what: string): Promise<never> {
    for (;;) await this.next(what);
  }

  /** Fails unless the iteration ends now, even if events are still queued. */
  async expectEnd(what: string): Promise<void> {
    const next = assertResolves(this.pull(), what);
    const result = await withResultTimeout(next, `${what}: the iteration did not end`);
    if (result.done !== true)
      fail(`${what}: expected the iteration to end, but got a "${result.value.type}" event`);
  }

  /** Calls the iterator's `return`, as `break` or a destroyed stream does. */
  async leave(what: string): Promise<void> {
    const left =
      recordWatchCall(this.watch, "iterator.return", () => this.start().return?.()) ??
      fail(`${what}: its iterator has no return`);
    await withResultTimeout(left, `${what}: return did not resolve`);
  }

  /** Describes the last event, so that a message can say where delivery stopped. */
  #afterLast(): string {
    const last = this.#last;
    if (last === undefined) return "";
    return ` after ${"resource" in last ? `${last.type} ${formatReference(last.resource.ref)}` : `a ${last.type}`}`;
  }
}

/** Opens a watch with a recorder. */
export async function recordWatch(
  backend: StoreBackend,
  kind: string,
  namespace: string | undefined,
  format: ResourceFormat,
  options?: WatchOptions,
): Promise<WatchRecorder> {
  const recorder = new WatchRecorder(await backend.watch(kind, namespace, format, options));
  recorder.start();
  return recorder;
}
