/** Reads a watch by the rules of `WatchEvent`, and checks each event against the model. */

import {
  BackendError,
  compareReferences,
  type Cursor,
  referenceKey,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";
import { fail, rejection, show } from "../checkers/assertions.ts";
import { withResultTimeout } from "../runner/result-timeout.ts";
import { noteProgress } from "../runner/requirement-scope.ts";
import { isSkip } from "../runner/skip-signal.ts";
import { type Change, keyPrefix, refOf } from "./model.ts";
import { plural } from "./plural.ts";
import { Random } from "./random.ts";
import { describeReference } from "./references.ts";
import { assertShows, showsEntry } from "./shows-entry.ts";
import type { WatchHost } from "./watch-host.ts";

/** The scope and format of a watch. */
export interface WatchRequest {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly format: ResourceFormat;
}

/** A saved cursor, and what its holder knows: the last change of each resource. */
export interface SavedCursor {
  readonly cursor: Cursor;
  /** An upper bound on the number of store changes before the cursor. */
  readonly at: number;
  readonly known: () => ReadonlyMap<string, number>;
  /** The scope that the cursor is valid for; undefined means any. */
  readonly request: WatchRequest | undefined;
  readonly text: string;
}

/** A newly opened watch. */
export interface OpenWatch {
  readonly backend: StoreBackend;
  readonly watch: Watch;
  readonly request: WatchRequest;
  /** Its name in the trace. */
  readonly name: string;
  /** Controls the watch's signal. */
  readonly abort: AbortController;
  readonly since: SavedCursor | undefined;
  /** The number of store changes when the watch was requested. */
  readonly at: number;
  /** Where the reader stalls by itself, so that no `next` is pending. */
  readonly stop: "start" | "bookmark" | undefined;
}

/** An event, and the result of a `get` made right after it: a revision, or null if the resource was missing. */
interface Received {
  readonly event: WatchEvent;
  readonly shown: Promise<Revision | null | undefined> | undefined;
}

/** One in this many of the first events is followed by a `get`. */
const eventsPerGet = 3;

/** What a reader shares with the scenario's other readers. */
export interface ReaderGroup {
  /** Whether a reset is a failure. */
  readonly forbidsResets: boolean;
  /** Saves a cursor for a later step. */
  keep(mark: SavedCursor): void;
}

/** Reads events in the background. `settle` checks them, once no write is in flight. */
export class Reader {
  readonly backend: StoreBackend;
  readonly watch: Watch;
  readonly request: WatchRequest;
  readonly name: string;
  readonly abort: AbortController;
  readonly #scenario: WatchHost;
  readonly #group: ReaderGroup;
  readonly #keyPrefix: string;
  #inbox: Received[] = [];
  /** For each resource, the index of the last change that the reader knows. */
  #known: Map<string, number>;
  /** For resources whose last event matches several changes, the index of the latest match. */
  readonly #unsure = new Map<string, number>();
  /** The keys of the resources in the reader's copy. */
  readonly #copy = new Set<string>();
  #isReplay: boolean;
  /** The number of resets received. */
  resets = 0;
  /** The number of change events received, including initial states. */
  received = 0;
  /** The most recent events, for the trace. */
  readonly recentEvents: string[] = [];
  /** The cursors of its first events. */
  readonly savedCursors: SavedCursor[] = [];
  /** From this store change on, the reader must receive events even for resources that it does not know. */
  #eventsDueFrom: number;
  /** The number of store changes when the watch was opened. */
  readonly #openedAt: number;
  #lastReplayed: ResourceRef | undefined;
  #hasBookmark = false;
  #wasProbed = false;

  /** How much of the model's log has been scanned, and the resources that may still have undelivered changes. */
  #seen = 0;
  #open = new Set<string>();
  #wake = (): void => {};
  #hold: PromiseWithResolvers<void> | undefined;
  readonly #reading: Promise<void>;
  #end: { readonly error?: unknown } | undefined;

  constructor(
    scenario: WatchHost,
    group: ReaderGroup,
    { backend, watch, request, name, abort, since, at, stop }: OpenWatch,
  ) {
    this.#scenario = scenario;
    this.#group = group;
    this.#openedAt = at;
    this.backend = backend;
    this.watch = watch;
    this.request = request;
    this.name = name;
    this.abort = abort;
    this.#keyPrefix = keyPrefix(request.kind, request.namespace);
    this.#isReplay = since === undefined;
    this.#eventsDueFrom = since?.at ?? Infinity;
    this.#known = new Map(since?.known());
    for (const [key, place] of this.#known)
      if (this.#isMine(key) && this.#change(key, place)?.entry !== undefined) this.#copy.add(key);
    this.#reading = this.#read(stop);
  }

  get isHeld(): boolean {
    return this.#hold !== undefined;
  }

  /** Stalls the reader, or lets it continue. */
  hold(isHeld: boolean): void {
    this.#hold?.resolve();
    this.#hold = isHeld ? Promise.withResolvers() : undefined;
  }

  /** Reads one more event, then stalls again. */
  readOne(): void {
    this.hold(true);
  }

  /** Waits until the reader has caught up with the model. Fails on a wrong or missing event. */
  async settle(leastResets = 0): Promise<void> {
    while (!this.isHeld) {
      for (let next = this.#inbox.shift(); next !== undefined; next = this.#inbox.shift())
        this.#take(next.event, await next.shown);
      const missing = this.resets < leastResets ? "a reset" : this.#missing();
      if (missing === undefined || this.isHeld) return;
      if (this.#end !== undefined)
        fail(
          `${this.name} ended ${"error" in this.#end ? `with ${show(this.#end.error)}` : "without an error"} before it delivered ${missing}`,
          this.#end.error,
        );
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#wake = resolve;
      const what = `${this.name} did not deliver ${missing} (WATCH-034; ${this.#progress()})`;
      await withResultTimeout(promise, what, 1 / 3).catch((limit: unknown) => this.#probe(limit));
    }
  }

  /**
   * On a slow machine a late event proves nothing. Write the resource again: if that event arrives first, one was
   * lost.
   */
  async #probe(limit: unknown): Promise<never> {
    const [key] = this.#open;
    if (!isSkip(limit) || key === undefined || this.#wasProbed) throw limit;
    this.#wasProbed = true;
    this.#scenario.record(
      `apply ${describeReference(refOf(key))}again, because ${this.name} has not delivered its last change`,
    );
    const entry = this.#scenario.bodies.fresh(new Random(1), refOf(key));
    if (!(await rejection(this.#scenario.apply(entry)))) await this.settle();
    throw limit;
  }

  /** Waits for the iteration to end, and returns the error that it rejected with, if any. */
  async ended(): Promise<unknown> {
    this.hold(false);
    await withResultTimeout(this.#reading, `${this.name}: its iteration did not end (WATCH-022)`);
    return this.#end?.error;
  }

  async #read(stop: OpenWatch["stop"]): Promise<void> {
    if (stop === "start") await (this.#hold = Promise.withResolvers()).promise;
    try {
      for await (const event of this.watch) {
        noteProgress();
        const isAsked =
          "resource" in event &&
          this.received++ < 100 &&
          (this.#group.forbidsResets || this.received % eventsPerGet === 1);
        const shown = isAsked ? this.#shown(event.resource.ref) : undefined;
        this.#inbox.push({ event, shown });
        if (event.type === stop) {
          stop = undefined;
          this.#hold = Promise.withResolvers();
        }
        this.#wake();
        await this.#hold?.promise;
      }
      this.#end = {};
    } catch (error) {
      this.#end = { error };
    }
    this.#wake();
  }

  #progress(): string {
    return `so far it delivered ${plural(this.received, "change")} and ${this.resets > 0 ? "a" : "no"} reset`;
  }

  /** The resource's current revision; null if it is missing, undefined if the read fails otherwise. */
  async #shown(ref: ResourceRef): Promise<Revision | null | undefined> {
    try {
      return (await this.backend.get(ref, this.#scenario.bodies.fullestFormat(ref.kind))).revision;
    } catch (error) {
      return BackendError.is(error, "not_found") ? null : undefined;
    }
  }

  #take(event: WatchEvent, shown: Revision | null | undefined): void {
    const about =
      "resource" in event
        ? ` ${describeReference(event.resource.ref)} @${event.resource.revision.slice(-8)}`
        : "";
    if (this.recentEvents.push(event.type + about) > 14) this.recentEvents.shift();
    if (event.type === "reset") {
      if (this.#group.forbidsResets)
        fail(
          `${this.name} was reset (${event.reason}), although it could have delivered every change (WATCH-020)`,
        );
      this.#lastReplayed = undefined;
      this.#isReplay = true;
      this.#hasBookmark = false;
      this.#known = new Map();
      this.#eventsDueFrom = Infinity;
      this.resets++;
      this.#copy.clear();
      this.#unsure.clear();
      return;
    }
    if (event.type === "bookmark") {
      if (this.#isReplay) {
        // An initial state may have omitted any resource, so rescan the whole log.
        this.#seen = 0;
        this.#eventsDueFrom = this.#scenario.model.log.length;
      }
      this.#isReplay = false;
      this.#hasBookmark = true;
      // Each saved cursor holds a copy of the reader's state, so save only a few.
      if (this.savedCursors.length < 66) this.#saveCursor(event.cursor, "a bookmark");
      return;
    }
    const { type, resource } = event;
    const key = referenceKey(resource.ref);
    const what = `${this.name}: event "${type}" for ${describeReference(resource.ref)}`;
    if (!this.#isMine(key)) fail(`${what} is outside the watched kind or namespace (WATCH-009)`);
    const exists = this.#copy.has(key);
    if (
      type === (exists ? "added" : "modified") ||
      (type === "deleted" && !exists) ||
      (this.#isReplay && type !== "added")
    )
      fail(
        `${what} arrived${this.#isReplay ? " in an initial state" : ""}, but the reader ${exists ? "already has that resource: it was delivered twice, or its deletion was missed" : "does not have that resource: its creation is missing from both the initial state and the events"} (WATCH-011)`,
      );
    if (this.#isReplay) {
      if (
        this.#lastReplayed !== undefined &&
        compareReferences(this.#lastReplayed, resource.ref) > 0
      )
        fail(`${what} is out of list order in the initial state (WATCH-001)`);
      this.#lastReplayed = resource.ref;
    }
    const [place, latest] = this.#placesOf(key, type === "deleted", resource, what);
    const { at, by } = this.#change(key, place) as Change;
    if (
      this.#group.forbidsResets &&
      this.#hasBookmark &&
      by === this.backend &&
      at < this.#openedAt
    )
      fail(
        `${what} is for a write from before the watch opened, but arrived after the first bookmark (WATCH-014)`,
      );
    // A `deleted` event carries the previous version.
    let described = this.#change(key, type === "deleted" ? place - 1 : place);
    // External changes may be merged, so the deleted version can be the one that the reader knows or any later one.
    if (type === "deleted" && described?.by !== this.backend)
      described =
        this.#scenario.model
          .history(key)
          .slice(this.#known.get(key))
          .find(({ revision }) => revision === resource.revision) ?? described;
    if (described?.entry !== undefined) {
      assertShows(this.backend, described.entry, this.request.format, resource, what);
      if (described.how !== "unsure" && latest === place)
        this.#scenario.model.learn(key, described, resource.revision);
    }
    this.#checkShown(key, shown, place, what);
    // A restore may emit `deleted` for a resource that it recreates; the `added` event is then still due.
    const isRenewal = type === "deleted" && this.#change(key, place)?.entry !== undefined;
    this.#known.set(key, isRenewal ? place - 1 : place);
    if (latest > place) this.#unsure.set(key, latest);
    else this.#unsure.delete(key);
    this.#open.add(key);
    if (type === "deleted") this.#copy.delete(key);
    else this.#copy.add(key);
    this.#scenario.overwriteBody(resource);
    if (this.#known.size > 100 || this.savedCursors.length > 60) return;
    const phase = this.#isReplay ? "in the initial state" : "replayed by a resumed watch";
    this.#saveCursor(event.cursor, `an event "${type}"${this.#hasBookmark ? "" : ` ${phase}`}`);
  }

  /** Checks that a `get` right after an event showed that event's version or a newer one. */
  #checkShown(key: string, shown: Revision | null | undefined, place: number, what: string): void {
    if (shown === undefined) return;
    const history = this.#scenario.model.history(key);
    // A restore may briefly remove a resource that it recreates, without the model recording that.
    const isIt = ({ entry, revision, by }: Change): boolean =>
      shown === null ? entry === undefined || by === undefined : revision === shown;
    const at = history.findLastIndex(isIt);
    // An unknown revision may belong to a write whose revision was never reported.
    if (at >= place || (at < 0 && shown !== null)) return;
    const text = shown === null ? "not_found" : `the older revision ${shown}`;
    fail(`${what} arrived, but a get right after it returned ${text} (WATCH-028)`);
  }

  /**
   * Finds the change in the resource's history that an event describes. Returns the first and last matching indexes,
   * which differ if the same body was written again and no call reported its revision.
   */
  #placesOf(
    key: string,
    isDeletion: boolean,
    resource: Resource,
    what: string,
  ): readonly [number, number] {
    const history = this.#scenario.model.history(key);
    const before = this.#known.get(key);
    const isIt = ({ entry, revision }: Change): boolean =>
      isDeletion ? entry === undefined : entry !== undefined && revision === resource.revision;
    const isNew = ({ entry, revision, how }: Change): boolean =>
      entry !== undefined &&
      (isDeletion
        ? how === "renewed"
        : revision === undefined &&
          showsEntry(this.backend, entry, this.request.format, resource, what));
    const from = (before ?? -1) + 1;
    const find = (fits: (change: Change) => boolean, start = from): number | undefined => {
      for (let i = start; i < history.length; i++) if (fits(history[i] as Change)) return i;
      return undefined;
    };
    const exact = find(isIt);
    const place = exact ?? find(isNew);
    if (place === undefined)
      return fail(
        `${what} with revision ${resource.revision} matches no write${before === undefined ? "" : ` after the version that the reader already has (revision ${history[before]?.revision})`} (WATCH-012)`,
      );
    const skipped = this.#isReplay
      ? []
      : history.slice(from, place).filter((change) => this.#needsEvent(change, before));
    if (skipped[0] !== undefined)
      fail(
        `${what} with revision ${resource.revision} skips ${plural(skipped.length, "earlier change")} of that resource, starting with ${skipped[0].entry === undefined ? "its deletion" : `revision ${skipped[0].revision}`} (WATCH-012; ${this.#progress()})`,
      );
    const unsure = this.#unsure.get(key);
    const latest = isDeletion
      ? unsure === undefined
        ? place
        : find(isIt, unsure + 1)
      : exact === undefined
        ? history.findLastIndex(isNew)
        : place;
    return [place, latest ?? place];
  }

  /** Whether a change must have its own event. External changes may be merged. */
  #needsEvent({ how, by, at }: Change, known: number | undefined): boolean {
    return (
      how === "made" && by === this.backend && (known !== undefined || at >= this.#eventsDueFrom)
    );
  }

  /** Describes the first event that the reader is still waiting for; undefined if it has caught up. */
  #missing(): string | undefined {
    const { model } = this.#scenario;
    for (const key of model.log.slice(this.#seen)) if (this.#isMine(key)) this.#open.add(key);
    this.#seen = model.log.length;
    if (!this.#hasBookmark) return "a bookmark";
    for (const key of this.#open) {
      const present = model.present.get(key);
      const known = this.#unsure.get(key) ?? this.#known.get(key);
      const owed = model
        .history(key)
        .slice((known ?? -1) + 1)
        .find((change) =>
          present === undefined ? this.#needsEvent(change, known) : change.how === "made",
        );
      const text = (): string => describeReference(refOf(key));
      if (present !== undefined && !this.#copy.has(key)) return `an event that adds ${text()}`;
      if (present === undefined && this.#copy.has(key)) return `an event that deletes ${text()}`;
      if (owed !== undefined) return `an event for the write of ${text()} in step ${owed.step}`;
      this.#open.delete(key);
    }
    return undefined;
  }

  #saveCursor(cursor: Cursor, text: string): void {
    if (this.#unsure.size > 0 || (this.#group.forbidsResets && this.#isReplay)) return;
    const { model, trace } = this.#scenario;
    const known = new Map(this.#known);
    const where = `of ${text}${this.resets > 0 ? " after a reset" : ""} in step ${trace.length}`;
    const mark = {
      cursor,
      at: model.log.length,
      known: () => known,
      request: this.request,
      text: where,
    };
    if (this.savedCursors.push(mark) % 4 === 0) this.#group.keep(mark);
  }

  #change(key: string, place: number): Change | undefined {
    return this.#scenario.model.history(key)[place];
  }

  #isMine(key: string): boolean {
    return key.startsWith(this.#keyPrefix);
  }
}
