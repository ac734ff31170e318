/** A copy of one kind that a watch of the store keeps up to date, with its last changes. */

import {
  BackendError,
  type Resource,
  type Revision,
  type StoreBackend,
  type Watch,
} from "@engenho/sdk";
import { isObject, type JsonObject, parseJson } from "../values/json.ts";
import { textAt } from "../values/read.ts";
import { type CachedObject, type Change, cacheKey } from "./cached-object.ts";
import { ChangeLog } from "./change-log.ts";

/** Before a store that was not reachable is asked again. */
const retryMs = 1_000;
/** How long a write waits for its event; without one the answer is right and the cache is late. */
const eventMs = 5_000;

export interface CachedKind {
  /** As the store's references have it. */
  readonly kind: string;
  readonly isNamespaced: boolean;
  /** Objects that are there as long as the store has none of their name. */
  readonly given: readonly JsonObject[];
}

/** The revision of an object that is given, and in no store. */
export const notStored = "" as Revision;

export class KindCache {
  readonly #objects = new Map<string, CachedObject>();
  /** Undefined until the kind is loaded. */
  #log: ChangeLog | undefined;
  /** How many bytes each manifest has. */
  readonly #sizes = new WeakMap<JsonObject, number>();
  #listeners = new Set<(change: Change) => void>();
  /**
   * The store's position, where it claims one. Else a count that begins at the time in microseconds, so that one run never reaches
   * what the next one begins with.
   */
  #latest = BigInt(Date.now()) * 1_000n;
  #failure: unknown;
  #isClosed = false;
  #watch: Watch | undefined;
  #retry: NodeJS.Timeout | undefined;
  /** Of the present attempt to load the kind. */
  #loaded = attempt();
  readonly #kind: CachedKind;
  readonly #hasPositions: boolean;

  /** @param store Undefined for one that does not hold the kind. */
  constructor(store: StoreBackend | undefined, kind: CachedKind) {
    this.#kind = kind;
    this.#hasPositions = store?.capabilities.position === true;
    if (store === undefined) this.#replaceAll(this.#given());
    else void this.#follow(store);
  }

  /** Resolves when the cache has the kind's state. @throws BackendError While the store cannot be followed. */
  async ready(): Promise<void> {
    await this.#loaded.promise;
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** The resourceVersion of a list. */
  get latest(): bigint {
    return this.#latest;
  }

  get(namespace: string | undefined, name: string): CachedObject | undefined {
    return this.#objects.get(cacheKey(namespace, name));
  }

  /** In no order. */
  values(): IterableIterator<CachedObject> {
    return this.#objects.values();
  }

  /** The changes after this resourceVersion; undefined if some of them are forgotten, or if it lies ahead. */
  changesSince(resourceVersion: bigint): readonly Change[] | undefined {
    return resourceVersion > this.#latest ? undefined : this.#log?.since(resourceVersion);
  }

  /** Calls the listener with every change from now on, until the function that it returns is called. */
  listen(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Waits until the cache has a write that the store acknowledged; the resourceVersion that it has here. */
  async resourceVersionOf(
    type: "applied" | "deleted",
    revision: Revision,
  ): Promise<bigint | undefined> {
    const isIt = (change: Change): boolean =>
      type === "deleted"
        ? change.type === "DELETED" && change.before?.revision === revision
        : change.type !== "DELETED" && change.object.revision === revision;
    const known = this.#log?.findLast(isIt);
    if (known !== undefined) return known.object.resourceVersion;
    const { promise, resolve } = Promise.withResolvers<bigint | undefined>();
    const stop = this.listen((change) => {
      if (isIt(change)) resolve(change.object.resourceVersion);
    });
    const timer = setTimeout(() => resolve(this.#latest), eventMs);
    try {
      return await promise;
    } finally {
      clearTimeout(timer);
      stop();
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    this.#loaded.reject(new BackendError("closed", "the API is closed"));
    await this.#watch?.close();
  }

  async #follow(store: StoreBackend): Promise<void> {
    try {
      this.#watch = await store.watch(this.#kind.kind, undefined, "json", { bufferLimit: 65_536 });
      if (this.#isClosed) await this.#watch.close();
      let replay: Map<string, CachedObject> | undefined = this.#given();
      for await (const event of this.#watch) {
        if (event.type === "reset") {
          replay = this.#given();
          continue;
        }
        // Until a replay is complete, clients see the state before it.
        if (replay === undefined || event.type === "bookmark")
          this.#latest = this.#positionOf(event) ?? this.#latest;
        if (event.type === "bookmark") {
          if (replay !== undefined) this.#replaceAll(replay);
          replay = undefined;
          continue;
        }
        const object = this.#read(event.resource);
        if (object === undefined) continue;
        if (replay === undefined) this.#take(event.type === "deleted", object);
        else replay.set(cacheKey(object.namespace, object.name), object);
      }
      if (!this.#isClosed) throw new BackendError("closed", "the store is closed");
    } catch (error) {
      if (this.#isClosed) return;
      this.#failure = error;
      this.#loaded.reject(error);
      // No other attempt follows, so there is none to wait for.
      if (BackendError.is(error, "closed")) return;
      if (this.#log === undefined) this.#loaded = attempt();
      this.#retry = setTimeout(() => void this.#follow(store), retryMs).unref();
    }
  }

  #positionOf({ position }: Pick<Resource, "position">): bigint | undefined {
    return this.#hasPositions && position !== undefined ? BigInt(position) : undefined;
  }

  #given(): Map<string, CachedObject> {
    const { kind, given } = this.#kind;
    const objects = given.map((stored): [string, CachedObject] => {
      const name = textAt(stored, "metadata", "name") ?? "";
      const namespace = textAt(stored, "metadata", "namespace");
      const ref = namespace === undefined ? { kind, name } : { kind, name, namespace };
      const object = {
        ref,
        revision: notStored,
        stored,
        namespace,
        name,
        resourceVersion: undefined,
      };
      return [cacheKey(namespace, name), object];
    });
    return new Map(objects);
  }

  /** What is given takes the place of what is deleted. */
  #take(isDeleted: boolean, object: CachedObject): void {
    const given = this.#kind.given.length === 0 ? undefined : this.#given();
    const instead = isDeleted ? given?.get(cacheKey(object.namespace, object.name)) : undefined;
    this.#change(isDeleted, object);
    if (instead !== undefined) this.#change(false, instead);
  }

  /** Undefined for what is no object in JSON, as a Nomad job. */
  #read(resource: Resource): CachedObject | undefined {
    const { ref, revision, body, format } = resource;
    if (format !== "json") return undefined;
    const stored = parseJson(new TextDecoder().decode(body));
    if (!isObject(stored)) return undefined;
    this.#sizes.set(stored, body.length);
    const namespace = this.#kind.isNamespaced ? (ref.namespace ?? "default") : undefined;
    return {
      ref,
      revision,
      stored,
      namespace,
      name: ref.name,
      resourceVersion: this.#positionOf(resource),
    };
  }

  /** Takes a state as the changes that lead to it. */
  #replaceAll(replay: ReadonlyMap<string, CachedObject>): void {
    for (const [key, object] of this.#objects) if (!replay.has(key)) this.#change(true, object);
    for (const [key, object] of replay) {
      const known = this.#objects.get(key);
      const hasMoved =
        object.resourceVersion !== undefined && object.resourceVersion !== known?.resourceVersion;
      if (known?.revision !== object.revision || hasMoved) this.#change(false, object);
    }
    this.#failure = undefined;
    this.#log ??= new ChangeLog(this.#latest);
    this.#loaded.resolve();
  }

  #change(isDeleted: boolean, changed: CachedObject): void {
    const key = cacheKey(changed.namespace, changed.name);
    const before = this.#objects.get(key);
    // Of two with one name, one has no namespace in the store: the other one stays.
    if (isDeleted && before?.ref.namespace !== changed.ref.namespace) return;
    if (isDeleted && before === undefined) return;
    const position = this.#hasPositions ? this.#latest : ++this.#latest;
    const resourceVersion = isDeleted ? position : (changed.resourceVersion ?? position);
    const object = { ...changed, resourceVersion };
    if (isDeleted) this.#objects.delete(key);
    else this.#objects.set(key, object);
    const type = isDeleted ? "DELETED" : before === undefined ? "ADDED" : "MODIFIED";
    const bytes = this.#sizes.get(object.stored) ?? 0;
    const change: Change = { type, object, before, position, bytes };
    this.#log?.add(change);
    for (const listener of this.#listeners) listener(change);
  }
}

/** Where no caller waits for it, its failure is no error of the process. */
function attempt(): PromiseWithResolvers<void> {
  const made = Promise.withResolvers<void>();
  made.promise.catch(() => {});
  return made;
}
