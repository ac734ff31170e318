/** The objects of one kind, now and at recent resourceVersions. It numbers their changes. */

import {
  type CachedObject,
  cacheKey,
  type Change,
  type ListedState,
  type ObjectKey,
} from "./cached-object.ts";
import { ChangeLog } from "./change-log.ts";
import { KeptStates } from "./kept-states.ts";
import { manifestBytes } from "./parse-manifest.ts";
import { SortedMap } from "./sorted-map.ts";

export class KindState {
  readonly kept: KeptStates = new KeptStates();
  readonly #hasPositions: boolean;
  readonly #objects = new Map<string, CachedObject>();
  /** The same objects in list order. Undefined until the first list, which many kinds never get. */
  #sorted: ListedState | undefined;
  #managedCount = 0;
  /** Undefined until the kind is loaded. */
  #log: ChangeLog | undefined;
  readonly #listeners = new Set<(change: Change) => void>();
  /**
   * The store's position, if it has positions. Otherwise a counter that starts at the time in
   * microseconds, so that a later run never repeats the resourceVersions of an earlier one.
   */
  #latest = BigInt(Date.now()) * 1_000n;

  /** @param hasPositions Whether resourceVersions are the store's positions. */
  constructor(hasPositions: boolean) {
    this.#hasPositions = hasPositions;
  }

  get isLoaded(): boolean {
    return this.#log !== undefined;
  }

  get latest(): bigint {
    return this.#latest;
  }

  get size(): number {
    return this.#objects.size;
  }

  /** Whether the backend's system manages any of the objects. */
  get hasManaged(): boolean {
    return this.#managedCount > 0;
  }

  get current(): ListedState {
    return (this.#sorted ??= SortedMap.from(this.#objects));
  }

  get(key: ObjectKey): CachedObject | undefined {
    return this.#objects.get(cacheKey(key));
  }

  values(): MapIterator<CachedObject> {
    return this.#objects.values();
  }

  changesSince(resourceVersion: bigint): readonly Change[] | undefined {
    return resourceVersion > this.#latest ? undefined : this.#log?.since(resourceVersion);
  }

  findLastChange(matches: (change: Change) => boolean): Change | undefined {
    return this.#log?.findLast(matches);
  }

  /** Returns undefined if the resourceVersion is too old or in the future. */
  at(resourceVersion: bigint): ListedState | undefined {
    if (resourceVersion === this.#latest) return this.current;
    const kept = this.kept.get(resourceVersion);
    if (kept !== undefined) return kept;
    const changes = this.changesSince(resourceVersion);
    if (changes === undefined) return undefined;
    let state = this.current;
    for (const { position, object, before } of changes.toReversed()) {
      if (position === resourceVersion) break;
      const key = cacheKey(object);
      state = before === undefined ? state.without(key) : state.with(key, before);
    }
    this.kept.keep(resourceVersion, state);
    return state;
  }

  listen(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Notes that the state is that of this position of the store. */
  reach(position: string | undefined): void {
    if (!this.#hasPositions || position === undefined || BigInt(position) <= this.#latest) return;
    this.#latest = BigInt(position);
  }

  put(changed: CachedObject): void {
    const key = cacheKey(changed);
    const before = this.#objects.get(key);
    const position = this.#nextPosition();
    // An object that is only made up needs the same version on every server, whenever that started.
    const fallback = this.#log === undefined && position > 1n ? 1n : position;
    const resourceVersion = this.#hasPositions ? (changed.resourceVersion ?? fallback) : position;
    const manifestVersion =
      before?.revision === changed.revision ? before.manifestVersion : resourceVersion;
    const object = { ...changed, resourceVersion, manifestVersion };
    this.#objects.set(key, object);
    this.#sorted = this.#sorted?.with(key, object);
    if (object.management !== undefined) this.#managedCount++;
    this.#publish({ type: before === undefined ? "ADDED" : "MODIFIED", object, before, position });
  }

  remove(removed: CachedObject): void {
    const key = cacheKey(removed);
    const before = this.#objects.get(key);
    const position = this.#nextPosition();
    this.#objects.delete(key);
    this.#sorted = this.#sorted?.without(key);
    const object = { ...removed, resourceVersion: position };
    this.#publish({ type: "DELETED", object, before, position });
  }

  /**
   * Records the differences from the current state as changes.
   *
   * @param stays Whether an object is kept although the new state lacks it.
   */
  replaceAll(
    state: ReadonlyMap<string, CachedObject>,
    position: bigint | undefined,
    stays: (object: CachedObject) => boolean,
  ): void {
    const previous = this.#latest;
    this.#latest = position ?? previous;
    this.kept.clear();
    for (const [key, object] of this.#objects)
      if (!state.has(key) && !stays(object)) this.remove(object);
    for (const [key, object] of state) {
      const known = this.#objects.get(key);
      const hasNewPosition =
        object.resourceVersion !== undefined && object.resourceVersion !== known?.resourceVersion;
      if (known?.revision !== object.revision || hasNewPosition) this.put(object);
    }
    // A position that goes back means that the system was restored, and the logged changes are
    // lost.
    if (this.#log === undefined || this.#latest < previous) this.#log = new ChangeLog(this.#latest);
    else if (position !== undefined) this.#log.addGap(previous, position);
  }

  #nextPosition(): bigint {
    return this.#hasPositions ? this.#latest : ++this.#latest;
  }

  #publish(fields: Omit<Change, "bytes">): void {
    const change = { ...fields, bytes: manifestBytes(fields.object) };
    if (change.before?.management !== undefined) this.#managedCount--;
    // Several changes can share one position, as those of a restore do.
    this.kept.forget(change.position);
    this.#log?.add(change);
    for (const listener of this.#listeners) listener(change);
  }
}
