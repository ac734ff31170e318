/** A client's copy of the store, built from watch events. Checks each event against the model. */

import {
  compareReferences,
  type Cursor,
  referenceKey,
  type Resource,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type WatchEvent,
} from "@engenho/sdk";
import { violate } from "../assertions.ts";
import type { ChangeEvent } from "../watch-recorder.ts";
import { type Change, keyPrefix, refOf } from "./model.ts";
import type { OpenWatch, ReaderGroup, SavedCursor, WatchRequest } from "./open-watch.ts";
import { plural } from "./plural.ts";
import { describeReference } from "./references.ts";
import { formatShown, showsEntry } from "./shows-entry.ts";
import { assertShowsVersion } from "./versions.ts";
import type { WatchHost } from "./watch-host.ts";
import { enforcing } from "../violations.ts";

/**
 * Each saved cursor holds a copy of the reader's state, so only a few are saved, and those of
 * events only while the state is small. The last places are left for bookmarks.
 */
const maxCursors = 66;
const maxEventCursors = 60;
const maxCopiedResources = 100;

/**
 * The revision that a `get` returned: null if the resource was missing, undefined if there is no
 * result.
 */
export type ShownRevision = Revision | null | undefined;

/** Applies events by the rules of `WatchEvent`. It never waits and makes no calls. */
export class WatchReplica {
  /** The number of resets received. */
  resets = 0;
  /** The cursors of its first events. */
  readonly savedCursors: SavedCursor[] = [];
  readonly #scenario: WatchHost;
  readonly #group: ReaderGroup;
  readonly #backend: StoreBackend;
  readonly #request: WatchRequest;
  readonly #name: string;
  readonly #keyPrefix: string;
  /** For each resource, the index of the last change that the reader knows. */
  #known: Map<string, number>;
  /** For resources whose last event matches several changes, the index of the latest match. */
  readonly #unsure = new Map<string, number>();
  /** The keys of the resources in the reader's copy. */
  readonly #copy = new Set<string>();
  #isReplay: boolean;
  #changes = 0;
  /**
   * From this store change on, the reader must receive events even for resources that it does not
   * know.
   */
  #eventsDueFrom: number;
  /** The number of store changes when the watch was opened. */
  readonly #openedAt: number;
  #lastReplayed: ResourceRef | undefined;
  #hasBookmark = false;
  /** How much of the model's log has been scanned. */
  #seen = 0;
  /** The resources that may still have undelivered changes. */
  readonly #open = new Set<string>();

  constructor(
    scenario: WatchHost,
    group: ReaderGroup,
    { backend, request, name, since, at }: OpenWatch,
  ) {
    this.#scenario = scenario;
    this.#group = group;
    this.#openedAt = at;
    this.#backend = backend;
    this.#request = request;
    this.#name = name;
    this.#keyPrefix = keyPrefix(request.kind, request.namespace);
    this.#isReplay = since === undefined;
    this.#eventsDueFrom = since?.at ?? Infinity;
    this.#known = new Map(since?.known());
    for (const [key, place] of this.#known)
      if (this.#isMine(key) && this.#change(key, place)?.entry !== undefined) this.#copy.add(key);
  }

  /** The first resource that may still have undelivered changes. */
  get awaitedResource(): ResourceRef | undefined {
    const [key] = this.#open;
    return key === undefined ? undefined : refOf(key);
  }

  /** Whether a later step's write has arrived before the awaited change, which is then lost. */
  get hasSkippedChange(): boolean {
    const [key] = this.#open;
    if (key === undefined || !this.#hasBookmark) return false;
    const awaitedStep = this.#scenario.model.history(key).at(-1)?.step ?? Infinity;
    return [...this.#known].some(
      ([other, place]) => (this.#change(other, place)?.step ?? 0) > awaitedStep,
    );
  }

  /** Checks an event and applies it. `shown` is what a `get` returned right after it. */
  take(event: WatchEvent, shown: ShownRevision): void {
    if (event.type === "reset") this.#takeReset(event.reason);
    else if (event.type === "bookmark") this.#takeBookmark(event.cursor);
    else this.#takeChange(event, shown);
  }

  /** Describes what the watch has delivered, for messages. */
  progress(): string {
    return `so far it delivered ${plural(this.#changes, "change")} and ${this.resets > 0 ? "a" : "no"} reset`;
  }

  #takeReset(reason: string): void {
    const rule = this.#isReplay && !this.#hasBookmark ? "WATCH-021" : "WATCH-020";
    if (this.#group.forbidsResets)
      violate(
        rule,
        `${this.#name} was reset (${reason}), although it could have delivered every change (${rule})`,
      );
    this.#lastReplayed = undefined;
    this.#isReplay = true;
    this.#hasBookmark = false;
    this.#known = new Map();
    this.#eventsDueFrom = Infinity;
    this.resets++;
    this.#copy.clear();
    this.#unsure.clear();
  }

  #takeBookmark(cursor: Cursor): void {
    if (this.#isReplay) {
      // An initial state may have omitted any resource, so rescan the whole log.
      this.#seen = 0;
      this.#eventsDueFrom = this.#scenario.model.log.length;
    }
    this.#isReplay = false;
    this.#hasBookmark = true;
    if (this.savedCursors.length < maxCursors) this.#saveCursor(cursor, "a bookmark");
  }

  #takeChange(event: ChangeEvent, shown: ShownRevision): void {
    this.#changes++;
    const { type, resource } = event;
    const key = referenceKey(resource.ref);
    const what = `${this.#name}: event "${type}" for ${describeReference(resource.ref)}`;
    if (!this.#isMine(key))
      violate("WATCH-009", `${what} is outside the watched kind or namespace (WATCH-009)`);
    const exists = this.#copy.has(key);
    if (
      type === (exists ? "added" : "modified") ||
      (type === "deleted" && !exists) ||
      (this.#isReplay && type !== "added")
    )
      violate("WATCH-011", `${what} arrived${this.#whyUnexpected(key, event)} (WATCH-011)`);
    if (this.#isReplay) {
      if (
        this.#lastReplayed !== undefined &&
        compareReferences(this.#lastReplayed, resource.ref) > 0
      )
        violate(
          "WATCH-001",
          `${what} is out of list order in the initial state: expected it before ${describeReference(this.#lastReplayed)} (WATCH-001)`,
        );
      this.#lastReplayed = resource.ref;
    }
    const [place, latest] = this.#placesOf(key, type === "deleted", resource, what);
    const { at, by } = this.#change(key, place) as Change;
    if (
      this.#group.forbidsResets &&
      this.#hasBookmark &&
      by === this.#backend &&
      at < this.#openedAt
    )
      violate(
        "WATCH-014",
        `${what} is for a write from before the watch opened, but arrived after the first bookmark (WATCH-014)`,
      );
    // A `deleted` event carries the previous version.
    let described = this.#change(key, type === "deleted" ? place - 1 : place);
    // External changes may be merged, so the deleted version can be the one that the reader knows
    // or any later one.
    if (type === "deleted" && described?.by !== this.#backend)
      described =
        this.#scenario.model
          .history(key)
          .slice(this.#known.get(key))
          .find(({ revision }) => revision === resource.revision) ?? described;
    if (described?.entry !== undefined) {
      const { entry } = described;
      const { format } = this.#request;
      const rule = type === "deleted" ? "WATCH-004" : "WATCH-003";
      const source = { backend: this.#backend, rule };
      enforcing(formatShown(entry, format) === format ? "WATCH-007" : "WATCH-008", () =>
        assertShowsVersion(this.#scenario, entry, format, resource, what, source),
      );
      if (described.how !== "unsure" && latest === place)
        this.#scenario.model.learn(key, described, resource.revision, what, rule);
    }
    this.#checkShown(key, shown, place, what);
    // A restore may emit `deleted` for a resource that it recreates; the `added` event is then
    // still due.
    const isRenewal = type === "deleted" && this.#change(key, place)?.entry !== undefined;
    this.#known.set(key, isRenewal ? place - 1 : place);
    if (latest > place) this.#unsure.set(key, latest);
    else this.#unsure.delete(key);
    this.#open.add(key);
    if (type === "deleted") this.#copy.delete(key);
    else this.#copy.add(key);
    this.#scenario.overwriteBody(resource);
    if (this.#known.size > maxCopiedResources || this.savedCursors.length > maxEventCursors) return;
    const phase = this.#isReplay ? "in the initial state" : "replayed by a resumed watch";
    this.#saveCursor(event.cursor, `an event "${type}"${this.#hasBookmark ? "" : ` ${phase}`}`);
  }

  /** Says why an event's type does not fit the reader's copy. */
  #whyUnexpected(key: string, { type, resource }: ChangeEvent): string {
    if (this.#isReplay && type !== "added") return ' in an initial state; expected only "added"';
    const history = this.#scenario.model.history(key);
    const place = history.findLastIndex(({ revision }) => revision === resource.revision);
    if (!this.#copy.has(key)) {
      const isCreation =
        type === "modified" && place >= 0 && history[place - 1]?.entry === undefined;
      const reason = isCreation
        ? 'this write created it, so expected "added"'
        : "its creation is missing from both the initial state and the events";
      return `, but the reader does not have that resource: ${reason}`;
    }
    const known = this.#known.get(key) ?? -1;
    const head = ", but the reader already has that resource";
    if (place < 0) return `${head}: it was delivered twice, or its deletion was missed`;
    if (place <= known)
      return `${head} at this or a later revision: the change was delivered twice`;
    const wasDeleted = history.slice(known + 1, place).some(({ entry }) => entry === undefined);
    if (wasDeleted) return `${head}: its deletion was missed; expected "deleted" or a reset first`;
    return `${head}: this write replaced it, so expected "modified"`;
  }

  /** Checks that a `get` right after an event showed that event's version or a newer one. */
  #checkShown(key: string, shown: ShownRevision, place: number, what: string): void {
    if (shown === undefined) return;
    const history = this.#scenario.model.history(key);
    // A restore may briefly remove a resource that it recreates, without the model recording that.
    const isIt = ({ entry, revision, by }: Change): boolean =>
      shown === null ? entry === undefined || by === undefined : revision === shown;
    const at = history.findLastIndex(isIt);
    // An unknown revision may belong to a write whose revision was never reported.
    if (at >= place || (at < 0 && shown !== null)) return;
    const text = shown === null ? "not_found" : `the older revision ${shown}`;
    violate("WATCH-028", `${what} arrived, but a get right after it returned ${text} (WATCH-028)`);
  }

  /**
   * Finds the change in the resource's history that an event describes. Returns the first and last
   * matching indexes, which differ if the same body was written again and no call reported its
   * revision.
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
          showsEntry(this.#backend, entry, this.#request.format, resource, what));
    const from = (before ?? -1) + 1;
    const find = (fits: (change: Change) => boolean, start = from): number | undefined => {
      for (let i = start; i < history.length; i++) if (fits(history[i] as Change)) return i;
      return undefined;
    };
    const exact = find(isIt);
    const place = exact ?? find(isNew);
    const earlier =
      place === undefined && !isDeletion
        ? history.slice(0, from).findLastIndex((change) => isIt(change) || isNew(change))
        : -1;
    if (earlier >= 0) {
      const fault =
        earlier === before
          ? "repeats"
          : `is older than revision ${history[before ?? 0]?.revision},`;
      violate(
        "WATCH-012",
        `${what} with revision ${resource.revision} ${fault} the version that the watch has already delivered (WATCH-012)`,
      );
    }
    if (place === undefined)
      return violate(
        "WATCH-012",
        `${what} with revision ${resource.revision} matches no write${before === undefined ? "" : ` after the version that the reader already has (revision ${history[before]?.revision})`} (WATCH-012)`,
      );
    const skipped = this.#isReplay
      ? []
      : history.slice(from, place).filter((change) => this.#needsEvent(change, before));
    if (skipped[0] !== undefined)
      violate(
        "WATCH-012",
        `${what} with revision ${resource.revision} skips ${plural(skipped.length, "earlier change")} of that resource, starting with ${skipped[0].entry === undefined ? "its deletion" : `revision ${skipped[0].revision}`} (WATCH-012; ${this.progress()})`,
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
      how === "made" && by === this.#backend && (known !== undefined || at >= this.#eventsDueFrom)
    );
  }

  /**
   * Describes the first event that the reader is still waiting for; undefined if it has caught up.
   */
  missing(): string | undefined {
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
      request: this.#request,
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
