/** What a backend knows: the cache, the damage, the doubts, and the watches that follow it. */

import { BackendError, type ResourceRef, type Revision } from "../contract/index.ts";
import type { AdapterRegistry } from "../adapters/index.ts";
import type { Steps } from "../codec/steps.ts";
import type { Clock } from "./async/clock.ts";
import { Turns } from "./async/turns.ts";
import { referenceKey } from "../reference/index.ts";
import { Damage } from "./cache/damage.ts";
import type { Domain } from "./domain.ts";
import type { Driver, LoadedEntry, StoredEntry } from "./driver.ts";
import { equalBytes } from "./cache/bytes.ts";
import type { Entry } from "./cache/entry.ts";
import type { EntryFinder } from "./cache/entry-finder.ts";
import type { Position } from "./feed-event.ts";
import type { PositionSource } from "./positions.ts";
import { checkPosition } from "./changes/event-order.ts";
import { EntryCache } from "./cache/cache.ts";
import { damageAt, entryFound, readStore, type StoreContent } from "./cache/read-store.ts";
import { Renderer } from "./watch/render.ts";
import { newEpoch, RevisionMint } from "./cache/revisions.ts";
import { Broadcaster } from "./watch/broadcaster.ts";

/** So many entries are compared in a fraction of a millisecond. */
const comparedInStep = 32;

/** The state of one open store. Reads see it; writes change it when the driver has resolved, never before. */
export class StoreState {
  readonly cache: EntryCache = new EntryCache();
  readonly damage: Damage = new Damage();
  readonly broadcaster: Broadcaster;
  readonly adapters: AdapterRegistry;
  readonly renderer: Renderer;
  /** A revision that was never used. */
  readonly mintRevision: (envelope: Uint8Array) => Revision;
  /** For what takes long. */
  readonly turns: Turns;
  /** Deletes that the system has begun, by key, until readers see that they have ended. */
  readonly pendingDeletes: Map<string, PendingDelete> = new Map();
  readonly #clock: Clock;
  readonly #positions: PositionSource | undefined;
  #position: Position | undefined;
  /** Resources whose last write had an unknown outcome, by key. */
  readonly #indeterminate = new Map<string, ResourceRef>();
  /** What is being judged, by key: what was absent twice may have been there in between. */
  readonly #judged = new Map<string, Judged>();

  /** @param mintRevision Default: a mint of its own. */
  constructor(
    adapters: AdapterRegistry,
    domain: Domain,
    clock: Clock,
    mintRevision?: (envelope: Uint8Array) => Revision,
    positions?: PositionSource,
  ) {
    this.#positions = positions;
    const epoch = newEpoch();
    this.turns = Turns.of(clock);
    this.#clock = clock;
    this.adapters = adapters;
    this.renderer = new Renderer(adapters, domain, positions);
    this.broadcaster = new Broadcaster(epoch);
    const mint = new RevisionMint(epoch);
    this.mintRevision = mintRevision ?? (() => mint.next());
  }

  /** The position that readers see; undefined without the claim. */
  get position(): Position | undefined {
    return this.#position;
  }

  /** The changes that follow belong to this position of the change stream. */
  moveTo(position: Position): void {
    if (this.#positions !== undefined) this.#position = position;
  }

  /** The position of the change that is being shown. */
  #advance(): Position | undefined {
    return (this.#position = this.#positions?.next?.() ?? this.#position);
  }

  /** Makes what the driver has stored all there is. Returns the point that it shows, where the system has points. */
  async load(driver: Driver): Promise<Position | undefined> {
    const content = await this.read(driver);
    this.adopt(content);
    return content.position;
  }

  /** What the driver has stored, for {@link StoreState.show}. The signal is the driver's. */
  read(driver: Driver, signal?: AbortSignal): Promise<StoreContent> {
    return readStore(driver, this.mintRevision, this.#clock, signal);
  }

  /** Makes these all there is, and leaves no doubt. Watches are not told. */
  adopt(content: StoreContent): void {
    this.show(content);
    this.#indeterminate.clear();
  }

  /** Makes these all there is. Doubts stay: their writes may be younger. */
  show({ cache, damaged, position }: StoreContent): void {
    const isOpening = this.#position === undefined;
    if (this.#positions?.next !== undefined && !isOpening) this.#advance();
    else if (this.#positions !== undefined) this.moveTo(checkPosition(position, "load"));
    for (const judged of this.#judged.values()) judged.wasRemoved = true;
    for (const [key, { ref }] of this.pendingDeletes) {
      // What has changed meanwhile may have been removed and made anew.
      if (cache.get(ref)?.revision !== this.cache.get(ref)?.revision)
        this.pendingDeletes.delete(key);
    }
    this.cache.takeOver(cache);
    this.damage.replaceAll(damaged);
  }

  /** Takes over a write that is done. */
  written(entry: Entry): void {
    const type = this.cache.get(entry.ref) === undefined ? "added" : "modified";
    this.cache.set(entry);
    if (this.pendingDeletes.size > 0) this.#endDeleteOfOther(entry);
    this.damage.repair(entry.ref);
    this.broadcaster.publish(type, entry, this.#advance());
  }

  /** What has other bytes than what was being deleted has taken its place. */
  #endDeleteOfOther({ ref, envelope }: Entry): void {
    const key = referenceKey(ref);
    const deleted = this.pendingDeletes.get(key)?.envelope;
    if (deleted === undefined || !equalBytes(deleted, envelope)) this.pendingDeletes.delete(key);
  }

  /** Takes over a removal that is done. */
  removed(ref: ResourceRef): void {
    const entry = this.cache.get(ref);
    this.cache.delete(ref);
    this.damage.repair(ref);
    const key = referenceKey(ref);
    this.pendingDeletes.delete(key);
    if (entry === undefined) return;
    const judged = this.#judged.get(key);
    if (judged !== undefined) judged.wasRemoved = true;
    this.broadcaster.publish("deleted", entry, this.#advance());
  }

  /** Takes over an entry that the system tells of; what is known already is no change. */
  found(found: StoredEntry): void {
    const entry = entryFound(found, () => found.revision);
    if ("where" in entry) {
      this.damage.repair(found.ref);
      this.damage.add(entry);
      return;
    }
    const present = this.cache.get(entry.ref);
    if (present !== undefined && isSame(present, entry)) this.damage.repair(entry.ref);
    else this.written(entry);
  }

  /** Notes what becomes of a resource while one write of it is judged. */
  async judging<T>(ref: ResourceRef, judged: Judged, task: () => Promise<T>): Promise<T> {
    const key = referenceKey(ref);
    this.#judged.set(key, judged);
    try {
      return await task();
    } finally {
      this.#judged.delete(key);
    }
  }

  /** Whether a restore can leave an entry as it is. */
  isThere(entry: Entry): boolean {
    const present = this.cache.get(entry.ref);
    if (present === undefined || this.isIndeterminate(entry.ref)) return false;
    return !this.damage.covers(entry.ref) && equalBytes(present.envelope, entry.envelope);
  }

  /** Those of these entries that a restore has to write. */
  *missing(entries: readonly Entry[]): Steps<Entry[]> {
    const missing: Entry[] = [];
    for (const [index, entry] of entries.entries()) {
      if (!this.isThere(entry)) missing.push(entry);
      if (index % comparedInStep === 0) yield;
    }
    return missing;
  }

  /** Everything that is there, readable or not, or may be; some may come twice. */
  async references(): Promise<ResourceRef[]> {
    const present = await this.cache.all(this.turns);
    const others = [...this.damage.certainReferences(), ...this.indeterminate()];
    return present.map(({ ref }) => ref).concat(others);
  }

  /** The resources whose last write had an unknown outcome. */
  indeterminate(): ResourceRef[] {
    return [...this.#indeterminate.values()];
  }

  doubt(ref: ResourceRef): void {
    this.#indeterminate.set(referenceKey(ref), ref);
  }

  certain(ref: ResourceRef): void {
    this.#indeterminate.delete(referenceKey(ref));
  }

  isIndeterminate(ref: ResourceRef): boolean {
    return this.#indeterminate.size > 0 && this.#indeterminate.has(referenceKey(ref));
  }

  /** Asks the system what became of a write with an unknown outcome; if it landed, watches see it. */
  async resolveOutcome(ref: ResourceRef, system: EntryFinder): Promise<void> {
    let found: LoadedEntry | undefined;
    try {
      found = await system.find(ref);
    } catch (error) {
      if (!BackendError.is(error, "corrupt")) throw error;
      this.certain(ref);
      this.damage.repair(ref);
      this.damage.add(damageAt(ref, error.reason));
      return;
    }
    this.certain(ref);
    const present = this.cache.get(ref);
    // What can be read, or is not there, is not damaged.
    this.damage.repair(ref);
    if (found === undefined) {
      if (present !== undefined) this.removed(ref);
      return;
    }
    if (present !== undefined && equalBytes(present.envelope, found.envelope)) return;
    const entry = entryFound(found, ({ envelope }) => this.mintRevision(envelope));
    if ("where" in entry) this.damage.add(entry);
    else this.written(entry);
  }
}

/** A delete that is under way. */
export interface PendingDelete {
  readonly ref: ResourceRef;
  /** What it takes away; undefined for what cannot be read. */
  readonly envelope: Uint8Array | undefined;
}

/** What a write was judged by, and what has become of it since. */
export interface Judged {
  revision: Revision | undefined;
  wasRemoved: boolean;
}

function isSame(a: Entry, b: Entry): boolean {
  return a.revision === b.revision && equalBytes(a.envelope, b.envelope);
}
