/** Notices restores and the writes of other programs, so that clients never keep a stale view. */

import {
  type Cursor,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type WatchEvent,
} from "@engenho/sdk";
import { etcdRecordKinds } from "@engenho/sdk/internal";
import type { Engine } from "./engine.ts";
import { definitionKind } from "./layout.ts";
import { kindsToRead, withoutCopies } from "./load-keys.ts";

/** Few enough to leave the store to clients. */
const absorbedAtOnce = 64;

interface KindWatch {
  readonly stop: AbortController;
  readonly ended: Promise<void>;
}

/** What the store last reported about a resource. */
interface Sighting {
  readonly ref: ResourceRef;
  /** Undefined if the resource is gone. */
  readonly revision: Revision | undefined;
}

/**
 * On every store it watches the state record, whose watch a restore resets. If other processes can
 * write to the store, it also watches every kind. Watches only take notes; {@link catchUp} acts.
 */
export class OutsideWrites {
  readonly #store: StoreBackend;
  readonly #engine: Engine;
  readonly #watches = new Map<string, KindWatch>();
  readonly #sightings = new Map<string, Sighting>();
  /** The kinds whose changes may have been missed. */
  readonly #kindsToList = new Set<string>();
  /** A kind's first watch continues from the load, which saves a replay and a list. */
  readonly #firstCursors: Map<string, Cursor>;
  #hasStateChanged = false;
  #wasReset = false;
  #catchingUp: Promise<void> | undefined;
  #isClosed = false;

  constructor(store: StoreBackend, engine: Engine) {
    this.#store = store;
    this.#engine = engine;
    this.#firstCursors = new Map(store.capabilities.resume ? engine.loadedAt : []);
  }

  /** Whether a restore may have replaced the state record since the last {@link catchUp}. */
  get wasReset(): boolean {
    return this.#wasReset;
  }

  /** Opens the watches that have failed or whose kind is new, and ends those of empty kinds. */
  async watch(): Promise<void> {
    this.#follow(etcdRecordKinds.state);
    if (!this.#store.capabilities.externalWrites) return;
    const kinds = new Set([etcdRecordKinds.state, ...(await kindsToRead(this.#store))]);
    for (const kind of kinds) this.#follow(kind);
    for (const [kind, { stop }] of this.#watches) if (!kinds.has(kind)) stop.abort();
  }

  /** Publishes the changes that the face did not make. After a failure, the next call continues. */
  catchUp(): Promise<void> {
    return (this.#catchingUp ??= this.#catchUp().finally(() => {
      this.#catchingUp = undefined;
    }));
  }

  #catchUp(): Promise<void> {
    if (!this.#engine.hasLostWrites) return this.#publishChanges();
    // The outage before a rollback may have ended the watch that would report it.
    this.#hasStateChanged = true;
    this.#wasReset = true;
    return this.#engine.repairLostWrites(() => this.#publishChanges());
  }

  async #publishChanges(): Promise<void> {
    if (this.#hasStateChanged) await this.#checkState();
    try {
      if (this.#wasReset) await this.#listEverything();
      for (const kind of [...this.#kindsToList]) await this.#list(kind);
    } finally {
      // A kind that cannot be listed, as with a damaged entry, must not hold back what watches saw.
      await this.#absorbSightings();
    }
  }

  async #absorbSightings(): Promise<void> {
    const sightings = [...this.#sightings.values()];
    for (const sighting of sightings)
      if (sighting.ref.kind === definitionKind) await this.#absorb(sighting);
    const others = sightings.filter(({ ref }) => ref.kind !== definitionKind);
    for (let start = 0; start < others.length; start += absorbedAtOnce) {
      const batch = others.slice(start, start + absorbedAtOnce);
      await Promise.all(batch.map((sighting) => this.#absorb(sighting)));
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const watches = [...this.#watches.values()];
    for (const { stop } of watches) stop.abort();
    await Promise.all(watches.map(({ ended }) => ended));
  }

  #follow(kind: string): void {
    if (this.#watches.has(kind) || this.#isClosed) return;
    const stop = new AbortController();
    const forget = (): void => {
      this.#watches.delete(kind);
      // Its last deletes may not have been delivered, and an empty kind gets no new watch.
      if (kind !== etcdRecordKinds.state) this.#kindsToList.add(kind);
    };
    this.#watches.set(kind, { stop, ended: this.#consume(kind, stop.signal).then(forget, forget) });
  }

  async #consume(kind: string, signal: AbortSignal): Promise<void> {
    const since = this.#firstCursors.get(kind);
    this.#firstCursors.delete(kind);
    const options = since === undefined ? { signal } : { signal, since };
    let isReplaying = since === undefined;
    for await (const event of await this.#store.watch(kind, undefined, "native", options)) {
      if (kind === etcdRecordKinds.state) this.#noteState(event);
      else if (event.type === "reset") isReplaying = true;
      else if (event.type === "bookmark") {
        // A replay does not show what was deleted.
        if (isReplaying) this.#kindsToList.add(kind);
        isReplaying = false;
      } else if (!isReplaying) {
        const { ref, revision } = event.resource;
        this.#note(ref, event.type === "deleted" ? undefined : revision);
      }
    }
  }

  #noteState({ type }: WatchEvent): void {
    if (type !== "bookmark") this.#hasStateChanged = true;
    if (type === "reset") this.#wasReset = true;
  }

  #note(ref: ResourceRef, revision: Revision | undefined): void {
    this.#sightings.set(referenceKey(ref), { ref, revision });
  }

  async #checkState(): Promise<void> {
    this.#hasStateChanged = false;
    try {
      await this.#engine.repairState();
    } catch (error) {
      this.#hasStateChanged = true;
      throw error;
    }
  }

  async #listEverything(): Promise<void> {
    this.#wasReset = false;
    try {
      for (const kind of await kindsToRead(this.#store)) this.#kindsToList.add(kind);
      for (const { ref } of this.#engine.homes.all()) this.#kindsToList.add(ref.kind);
    } catch (error) {
      this.#wasReset = true;
      throw error;
    }
  }

  async #list(kind: string): Promise<void> {
    this.#kindsToList.delete(kind);
    try {
      const { items } = await this.#store.list(kind, undefined, "native", withoutCopies);
      // A watch event that arrived during the list may be newer, so it is kept.
      const seen = new Map<string, Sighting>();
      for (const { ref } of this.#engine.homes.all())
        if (ref.kind === kind) seen.set(referenceKey(ref), { ref, revision: undefined });
      for (const { ref, revision } of items) seen.set(referenceKey(ref), { ref, revision });
      for (const [id, sighting] of seen) {
        const noted = this.#sightings.get(id);
        if (noted === undefined || this.#isKnown(noted)) this.#sightings.set(id, sighting);
      }
    } catch (error) {
      this.#kindsToList.add(kind);
      throw error;
    }
  }

  #isKnown({ ref, revision }: Sighting): boolean {
    const { homes } = this.#engine;
    return revision === undefined ? homes.isFree(ref) : homes.at(ref)?.revision === revision;
  }

  async #absorb(sighting: Sighting): Promise<void> {
    if (this.#isClosed) return;
    const { ref } = sighting;
    const home = this.#engine.homes.at(ref);
    // Most events are the face's own writes, which are known once they have finished.
    const isBusy = home !== undefined && this.#engine.isBusy(home.key);
    if (isBusy && !this.#engine.hasLostWrites) return;
    if (!this.#isKnown(sighting)) await this.#engine.absorb(ref);
    const id = referenceKey(ref);
    if (this.#sightings.get(id) === sighting) this.#sightings.delete(id);
  }
}
