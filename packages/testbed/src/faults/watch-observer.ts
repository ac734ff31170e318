/** Records the events of a watch, and resumes it from its last cursor whenever it ends. */

import { setTimeout as sleep } from "node:timers/promises";
import type {
  HistoryRecorder,
  ObservedEvent,
  ObservedWatch,
  ShownResource,
} from "@engenho/conformance";
import { BackendError, type Cursor, type StoreBackend, type Watch } from "@engenho/sdk";
import { writtenKind } from "./written-kind.ts";

/** The pause before a failed watch is resumed. */
const PAUSE_MS = 50;

/** What to watch, and where to record it. */
export interface ObserverPlan {
  readonly name: string;
  readonly backend: StoreBackend;
  /** Selects the resources to record. The others belong to earlier rounds. */
  readonly concerns: (resource: string) => boolean;
  readonly recorder: HistoryRecorder;
  /**
   * A cursor to resume from, with the state that an earlier watch had there. Default: start with a
   * replay.
   */
  readonly from?: { readonly since: Cursor; readonly knew: NonNullable<ObservedWatch["knew"]> };
}

/** Reads until it is closed. */
export class WatchObserver {
  #plan: ObserverPlan;
  #events: ObservedEvent[] = [];
  readonly #known = new Map<string, ShownResource>();
  #knew: ObservedWatch["knew"];
  #since: Cursor | undefined;
  #watch: Watch | undefined;
  #isClosed = false;
  readonly #firstBookmark = Promise.withResolvers<void>();
  readonly #ended: Promise<void>;

  constructor(plan: ObserverPlan) {
    this.#plan = plan;
    this.#since = plan.from?.since;
    this.#knew = plan.from?.knew;
    for (const each of plan.from?.knew.resources ?? []) this.#known.set(each.resource, each);
    this.#ended = this.#run();
  }

  /** The current state according to the events so far. */
  get known(): ReadonlyMap<string, ShownResource> {
    return this.#known;
  }

  /** The cursor and state from which another observer can resume. Undefined during a replay. */
  get position(): ObserverPlan["from"] {
    const last = this.#events.at(-1);
    if (last === undefined || last.type === "reset" || this.#since === undefined) return undefined;
    return { since: this.#since, knew: { at: last.at, resources: [...this.#known.values()] } };
  }

  /** The recorded events, for the checker. */
  observed(final: readonly ShownResource[]): ObservedWatch {
    return { name: this.#plan.name, events: this.#events, knew: this.#knew, final };
  }

  /** Resolves when the first replay is over, or the observer has ended. */
  replayed(): Promise<void> {
    return Promise.race([this.#firstBookmark.promise, this.#ended]);
  }

  /**
   * Starts recording a new round, none of whose resources exist yet. Its events count as live
   * changes, so wait for {@link replayed} first.
   */
  begin({ concerns, recorder }: Pick<ObserverPlan, "concerns" | "recorder">): void {
    this.#plan = { ...this.#plan, concerns, recorder };
    this.#events = [];
    this.#known.clear();
    this.#knew = { at: recorder.moment(), resources: [] };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#watch?.close();
    await this.#ended;
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      try {
        await this.#read();
      } catch (error) {
        if (!BackendError.is(error)) throw error;
        await sleep(PAUSE_MS);
      }
    }
  }

  async #read(): Promise<void> {
    const { backend } = this.#plan;
    const { kind, format } = writtenKind(backend);
    const options = this.#since === undefined ? {} : { since: this.#since };
    this.#watch = await backend.watch(kind, undefined, format, options);
    if (this.#isClosed) await this.#watch.close();
    for await (const event of this.#watch) {
      this.#since = event.type === "reset" ? undefined : event.cursor;
      if (event.type === "bookmark") this.#firstBookmark.resolve();
      const observed = this.#plan.recorder.observe(backend, event);
      if ("resource" in observed && !this.#plan.concerns(observed.resource)) continue;
      this.#events.push(observed);
      if (observed.type === "reset") this.#known.clear();
      else if (observed.type === "deleted") this.#known.delete(observed.resource);
      else if (observed.type !== "bookmark") this.#known.set(observed.resource, observed);
    }
  }
}
