/** Reads a watch as a client would. */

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
import { withPatience } from "../runner/patience.ts";
import { noteProgress } from "../runner/requirement-scope.ts";

/** A change event, as opposed to a bookmark or a reset. */
export type ChangeEvent = Extract<WatchEvent, { readonly resource: Resource }>;

/** The beginning of a watch. */
export interface InitialState {
  readonly added: readonly ChangeEvent[];
  /** The bookmark's. */
  readonly cursor: Cursor;
}

/** Pulls events on demand. */
export class WatchRecorder {
  readonly watch: Watch;
  readonly #iterator: AsyncIterator<WatchEvent>;
  #last: WatchEvent | undefined;

  constructor(watch: Watch) {
    this.watch = watch;
    this.#iterator = watch[Symbol.asyncIterator]();
  }

  /** The next event; fails if the iteration ends or nothing comes. */
  async next(what: string): Promise<WatchEvent> {
    const result = await withPatience(
      this.#iterator.next(),
      `${what}: no event came${this.#behindLast()}`,
    );
    if (result.done === true)
      fail(`${what}: the watch ended instead of delivering an event${this.#behindLast()}`);
    noteProgress();
    this.#last = result.value;
    return result.value;
  }

  /** The next change. Bookmarks may come at any time and are passed over; a reset fails. */
  async nextChange(what: string): Promise<ChangeEvent> {
    for (;;) {
      const event = await this.next(what);
      if (event.type === "reset")
        return fail(`${what}: expected a change, got a reset (${event.reason})`);
      if (event.type !== "bookmark") return event;
    }
  }

  /** What a fresh watch begins with: the present state as `added` events, then a bookmark. */
  async initialState(what: string): Promise<InitialState> {
    const added: ChangeEvent[] = [];
    for (;;) {
      const event = await this.next(`${what}: initial state`);
      if (event.type === "bookmark") return { added, cursor: event.cursor };
      if (event.type !== "added")
        return fail(`${what}: a ${event.type} event stands in the initial state`);
      added.push(event);
    }
  }

  /** Reads on until the iteration rejects. */
  async drain(what: string): Promise<never> {
    for (;;) await this.next(what);
  }

  /** Fails unless the iteration ends now, whatever is still waiting. */
  async expectEnd(what: string): Promise<void> {
    const next = assertResolves(this.#iterator.next(), what);
    const result = await withPatience(next, `${what}: the iteration did not end`);
    if (result.done !== true) fail(`${what}: expected the end, got a ${result.value.type} event`);
  }

  /** Leaves the iteration as a `break` does, or a stream around the watch that is destroyed. */
  async leave(what: string): Promise<void> {
    const left = this.#iterator.return?.() ?? fail(`${what}: its iterator has no return`);
    await withPatience(left, `${what}: return did not resolve`);
  }

  /** What came last, for messages: what is missing is behind it. */
  #behindLast(): string {
    const last = this.#last;
    if (last === undefined) return "";
    return ` behind ${"resource" in last ? `${last.type} ${formatReference(last.resource.ref)}` : `a ${last.type}`}`;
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
  return new WatchRecorder(await backend.watch(kind, namespace, format, options));
}
