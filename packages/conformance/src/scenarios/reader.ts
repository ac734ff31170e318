/** A watch with a reader that follows the rules of `WatchEvent`, and knows which changes it is owed. */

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
import { withPatience } from "../runner/patience.ts";
import { noteProgress } from "../runner/requirement-scope.ts";
import { isSkip } from "../runner/skip-signal.ts";
import { Random } from "./random.ts";
import { tellReference } from "./references.ts";
import type { Life } from "./life.ts";
import { type Change, keyPrefix, refOf } from "./model.ts";
import { assertShows, showsEntry } from "./shows-entry.ts";

/** What a watch is opened for. */
export interface WatchRequest {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly format: ResourceFormat;
}

/** A cursor, and what who has it knows: of each resource, which of its changes was the last. */
export interface Mark {
  readonly cursor: Cursor;
  /** How many changes of the store it covers at most. */
  readonly at: number;
  readonly known: () => ReadonlyMap<string, number>;
  /** What it can be used for; undefined is anything. */
  readonly request: WatchRequest | undefined;
  readonly text: string;
}

/** A watch that was opened, and since when. */
export interface OpenWatch {
  readonly backend: StoreBackend;
  readonly watch: Watch;
  readonly request: WatchRequest;
  /** As a story has it. */
  readonly name: string;
  /** Aborts the signal that it was given. */
  readonly abort: AbortController;
  readonly since: Mark | undefined;
  /** How many changes the store had when it was asked for. */
  readonly at: number;
  /** Where the reader stops by itself, so that no `next` waits. */
  readonly stop: "start" | "bookmark" | undefined;
}

/** An event, and what `get` has shown of its resource when it was read: a revision, or null for none. */
interface Received {
  readonly event: WatchEvent;
  readonly shown: Promise<Revision | null | undefined> | undefined;
}

/** Of so many of the first events, one is followed by a `get`. */
const eventsPerGet = 3;

/** Reads in the background; what has come is looked at when the store is at rest. */
export class Reader {
  readonly backend: StoreBackend;
  readonly watch: Watch;
  readonly request: WatchRequest;
  readonly name: string;
  readonly abort: AbortController;
  readonly #life: Life;
  readonly #keyPrefix: string;
  #inbox: Received[] = [];
  /** Of each resource, the place of the last change that it knows. */
  #known: Map<string, number>;
  /** Of those whose last change looks like later ones, the last of these: it may be any of them. */
  readonly #unsure = new Map<string, number>();
  /** Those that it has. */
  readonly #copy = new Set<string>();
  #isReplay: boolean;
  /** How often it had to begin anew. */
  resets = 0;
  /** How many changes it has read, those of initial states too. */
  received = 0;
  /** Its last events, as a story has them. */
  readonly trail: string[] = [];
  /** The cursors of its first events. */
  readonly marks: Mark[] = [];
  /** From this change of the store on, it is owed those of resources that it knows nothing of. */
  #owedFrom: number;
  /** How many changes the store had when it was opened. */
  readonly #openedAt: number;
  #lastReplayed: ResourceRef | undefined;
  #hasBookmark = false;
  #wasProbed = false;

  /** Up to where the store's changes were looked at, and of which resources something may be missing. */
  #seen = 0;
  #open = new Set<string>();
  #wake = (): void => {};
  #hold: PromiseWithResolvers<void> | undefined;
  readonly #reading: Promise<void>;
  #end: { readonly error?: unknown } | undefined;

  constructor(life: Life, { backend, watch, request, name, abort, since, at, stop }: OpenWatch) {
    this.#openedAt = at;
    [this.#life, this.backend, this.watch, this.request] = [life, backend, watch, request];
    [this.name, this.abort] = [name, abort];
    this.#keyPrefix = keyPrefix(request.kind, request.namespace);
    this.#isReplay = since === undefined;
    this.#owedFrom = since?.at ?? Infinity;
    this.#known = new Map(since?.known());
    for (const [key, place] of this.#known)
      if (this.#isMine(key) && this.#change(key, place)?.entry !== undefined) this.#copy.add(key);
    this.#reading = this.#read(stop);
  }

  get isHeld(): boolean {
    return this.#hold !== undefined;
  }

  /** Stops reading, or reads on. */
  hold(isHeld: boolean): void {
    this.#hold?.resolve();
    this.#hold = isHeld ? Promise.withResolvers() : undefined;
  }

  /** Reads one event more, and stops again. */
  sip(): void {
    this.hold(true);
  }

  /** Waits until the reader has all that is there; fails if something comes that should not, or does not come. */
  async settle(leastResets = 0): Promise<void> {
    while (!this.isHeld) {
      for (let next = this.#inbox.shift(); next !== undefined; next = this.#inbox.shift())
        this.#take(next.event, await next.shown);
      const missing = this.resets < leastResets ? "a reset" : this.#missing();
      if (missing === undefined || this.isHeld) return;
      if (this.#end !== undefined)
        fail(
          `${this.name} has ended ${"error" in this.#end ? `with ${show(this.#end.error)}` : "by itself, without an error,"} before it delivered ${missing}`,
        );
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#wake = resolve;
      const what = `${this.name} does not deliver ${missing} (WATCH-034; ${this.#progress()})`;
      await withPatience(promise, what, 1 / 3).catch((limit: unknown) => this.#probe(limit));
    }
  }

  /** On a slow machine a late event proves nothing, but the event of a further write that overtakes it does. */
  async #probe(limit: unknown): Promise<never> {
    const [key] = this.#open;
    if (!isSkip(limit) || key === undefined || this.#wasProbed) throw limit;
    this.#wasProbed = true;
    this.#life.say(`apply ${tellReference(refOf(key))}, of which ${this.name} has missed a change`);
    const entry = this.#life.drafts.fresh(new Random(1), refOf(key));
    if (!(await rejection(this.#life.apply(entry)))) await this.settle();
    throw limit;
  }

  /** Waits for the end of the iteration, and gives what it rejected with. */
  async ended(): Promise<unknown> {
    this.hold(false);
    await withPatience(this.#reading, `${this.name}: its iteration has not ended (WATCH-022)`);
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
          (this.#life.watches.isCalm || this.received % eventsPerGet === 1);
        const shown = isAsked ? this.#shown(event.resource.ref) : undefined;
        this.#inbox.push({ event, shown });
        if (event.type === stop) [stop, this.#hold] = [undefined, Promise.withResolvers()];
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
    return `it has delivered ${this.received} changes and ${this.resets > 0 ? "a" : "no"} reset`;
  }

  /** Undefined where that cannot be told. */
  async #shown(ref: ResourceRef): Promise<Revision | null | undefined> {
    try {
      return (await this.backend.get(ref, this.#life.drafts.fullest(ref.kind))).revision;
    } catch (error) {
      return BackendError.is(error, "not_found") ? null : undefined;
    }
  }

  #take(event: WatchEvent, shown: Revision | null | undefined): void {
    const about =
      "resource" in event
        ? ` ${event.resource.ref.name.slice(0, 20)}@${event.resource.revision.slice(-8)}`
        : "";
    if (this.trail.push(event.type + about) > 14) this.trail.shift();
    if (event.type === "reset") {
      if (this.#life.watches.isCalm)
        fail(`${this.name}: a reset came (${event.reason}) although nothing was lost (WATCH-020)`);
      this.#lastReplayed = undefined;
      [this.#isReplay, this.#hasBookmark, this.#known] = [true, false, new Map()];
      [this.resets, this.#owedFrom] = [this.resets + 1, Infinity];
      this.#copy.clear();
      this.#unsure.clear();
      return;
    }
    if (event.type === "bookmark") {
      // What is missing in a whole state shows in any resource.
      if (this.#isReplay) [this.#seen, this.#owedFrom] = [0, this.#life.model.log.length];
      [this.#isReplay, this.#hasBookmark] = [false, true];
      return this.#mark(event.cursor, "a bookmark");
    }
    const { type, resource } = event;
    const key = referenceKey(resource.ref);
    const what = `${this.name}: ${type} ${tellReference(resource.ref)}`;
    if (!this.#isMine(key)) fail(`${what} is none of its resources (WATCH-009)`);
    const isThere = this.#copy.has(key);
    if (
      type === (isThere ? "added" : "modified") ||
      (type === "deleted" && !isThere) ||
      (this.#isReplay && type !== "added")
    )
      fail(
        `${what} comes where its reader ${isThere ? "has that resource" : "has no such resource"} (WATCH-011)`,
      );
    if (this.#isReplay) {
      if (
        this.#lastReplayed !== undefined &&
        compareReferences(this.#lastReplayed, resource.ref) > 0
      )
        fail(`${what} comes out of list order in the initial state (WATCH-001)`);
      this.#lastReplayed = resource.ref;
    }
    const [place, latest] = this.#placesOf(key, type === "deleted", resource, what);
    const { at, by } = this.#change(key, place) as Change;
    if (
      this.#life.watches.isCalm &&
      this.#hasBookmark &&
      by === this.backend &&
      at < this.#openedAt
    )
      fail(`${what} is older than the watch, and comes behind its bookmark (WATCH-014)`);
    // A deletion shows what was there before it.
    let told = this.#change(key, type === "deleted" ? place - 1 : place);
    // Changes of others may come as one: then it is what the reader knows, or anything since.
    if (type === "deleted" && told?.by !== this.backend)
      told =
        this.#life.model
          .history(key)
          .slice(this.#known.get(key))
          .find(({ revision }) => revision === resource.revision) ?? told;
    if (told?.entry !== undefined) {
      assertShows(this.backend, told.entry, this.request.format, resource, what);
      if (told.how !== "unsure" && latest === place)
        this.#life.model.learn(key, told, resource.revision);
    }
    this.#checkShown(key, shown, place, what);
    // A restore may remove what it makes anew: that is still to come.
    const isRenewal = type === "deleted" && this.#change(key, place)?.entry !== undefined;
    this.#known.set(key, isRenewal ? place - 1 : place);
    if (latest > place) this.#unsure.set(key, latest);
    else this.#unsure.delete(key);
    this.#open.add(key);
    if (type === "deleted") this.#copy.delete(key);
    else this.#copy.add(key);
    this.#life.scribble(resource);
    this.#mark(
      event.cursor,
      `an event "${type}"${this.#hasBookmark ? "" : ` before the first bookmark, ${this.#isReplay ? "in an initial state" : "among those that a resumed watch had missed"},`}`,
    );
  }

  /** What was read behind an event is what it shows, or newer. */
  #checkShown(key: string, shown: Revision | null | undefined, place: number, what: string): void {
    if (shown === undefined) return;
    const history = this.#life.model.history(key);
    // A restore may remove what it makes anew, and nobody has seen it gone.
    const isIt = ({ entry, revision, by }: Change): boolean =>
      shown === null ? entry === undefined || by === undefined : revision === shown;
    const at = history.findLastIndex(isIt);
    // What it has shown may be of a write that nobody was told the revision of.
    if (at >= place || (at < 0 && shown !== null)) return;
    const text = shown === null ? "nothing" : `the older revision ${shown}`;
    fail(`${what}, and get shows ${text} right after it (WATCH-028)`);
  }

  /**
   * Which change of its resource an event tells of: the next one, where the reader knows the one before. It may be a later one,
   * up to the second place, where the same came again and no call has shown a revision.
   */
  #placesOf(
    key: string,
    isDeletion: boolean,
    resource: Resource,
    what: string,
  ): readonly [number, number] {
    const history = this.#life.model.history(key);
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
        `${what} with revision ${resource.revision}: no write since ${before === undefined ? "the beginning" : `revision ${history[before]?.revision}`} explains it (WATCH-012)`,
      );
    const skipped = this.#isReplay
      ? []
      : history.slice(from, place).filter((change) => this.#isOwed(change, before));
    if (skipped[0] !== undefined)
      fail(
        `${what} with revision ${resource.revision} skips ${skipped.length} changes of it, first ${skipped[0].entry === undefined ? "its deletion" : `revision ${skipped[0].revision}`} (WATCH-012; ${this.#progress()})`,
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

  /** Whether a change has an event of its own: those of others may come as one. */
  #isOwed({ how, by, at }: Change, known: number | undefined): boolean {
    return how === "made" && by === this.backend && (known !== undefined || at >= this.#owedFrom);
  }

  /** What the reader still lacks, in words. */
  #missing(): string | undefined {
    const { model } = this.#life;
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
          present === undefined ? this.#isOwed(change, known) : change.how === "made",
        );
      const text = (): string => tellReference(refOf(key));
      if (present !== undefined && !this.#copy.has(key)) return `that ${text()} is there`;
      if (present === undefined && this.#copy.has(key)) return `that ${text()} is gone`;
      if (owed !== undefined) return `the change of ${text()} in step ${owed.step}`;
      this.#open.delete(key);
    }
    return undefined;
  }

  #mark(cursor: Cursor, text: string): void {
    // Few, as each remembers the whole state.
    const hasRoom =
      text === "a bookmark"
        ? this.marks.length < 66
        : this.#known.size <= 100 && this.marks.length <= 60;
    if (this.#unsure.size > 0 || !hasRoom) return;
    const { model, story, watches } = this.#life;
    if (watches.isCalm && this.#isReplay) return;
    const known = new Map(this.#known);
    const where = `of ${text}${this.resets > 0 ? " after a reset" : ""} in step ${story.length}`;
    const mark = {
      cursor,
      at: model.log.length,
      known: () => known,
      request: this.request,
      text: where,
    };
    if (this.marks.push(mark) % 4 === 0) watches.keep(mark);
  }

  #change(key: string, place: number): Change | undefined {
    return this.#life.model.history(key)[place];
  }

  #isMine(key: string): boolean {
    return key.startsWith(this.#keyPrefix);
  }
}
