/** Lists and watches the store's objects of one kind, in one namespace or in all. */

import { BackendError, referenceKey, type ResourceRef, type StoreChange } from "@engenho/sdk";
import { apiError, dataOf } from "./api/api-error.ts";
import { parseExactly } from "./api/parse-exactly.ts";
import { collectionPath, type ServedKind } from "./api/served-kinds.ts";
import { type KubeObject, referenceOf } from "./objects/kube-object.ts";
import { storeLabel } from "./objects/marks.ts";
import { type KnownObject, knownOf, readObject } from "./objects/read-object.ts";
import type { StoreParts } from "./store-parts.ts";

interface ObjectList {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
  readonly items: readonly KubeObject[] | null;
}

const metadataOnly = { accept: "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1" };

/** One collection of objects. */
export class Source {
  /** Replaced when its definition changes. */
  kind: ServedKind;
  /** Every change up to this `resourceVersion` was emitted. 0 before the first list, and while the kind is not served. */
  version = 0n;
  readonly #namespace: string | undefined;
  readonly #parts: StoreParts;
  readonly #objects = new Map<string, KnownObject>();
  /** Whether the kind was defined after the store was opened. */
  readonly #isLate: boolean;
  /** The signal of the running watch. */
  #watching: AbortSignal | undefined;

  constructor(kind: ServedKind, namespace: string | undefined, parts: StoreParts) {
    this.kind = kind;
    this.#namespace = namespace && parts.prefix + namespace;
    this.#parts = parts;
    this.#isLate = parts.feed.position > 0n;
  }

  known(ref: ResourceRef): KnownObject | undefined {
    return this.#objects.get(referenceKey(ref));
  }

  /** Begins anew with what is there. `take` receives it before any waiting caller goes on. */
  async load(take: (changes: StoreChange[]) => void, signal?: AbortSignal): Promise<void> {
    const { items, version } = await this.#list(signal);
    signal?.throwIfAborted();
    this.#objects.clear();
    take(items.flatMap((object) => this.#changesOf("ADDED", object)));
    this.#reach(version);
  }

  /** Emits changes into the feed's open stream, unless it does so already. */
  async follow(): Promise<void> {
    const { feed } = this.#parts;
    const { signal } = feed;
    if (signal.aborted || this.#watching === signal) return;
    this.#watching = signal;
    try {
      if (this.version === 0n) await this.load((changes) => feed.emit(changes), signal);
      // The server ends each watch after a while.
      while (this.version > 0n && !signal.aborted) await this.#watch(signal);
    } catch (error) {
      // A new kind that cannot be listed yet disturbs no other: the next discovery tries again.
      if (!signal.aborted && this.version > 0n) feed.fail(error as Error);
    }
    if (this.#watching === signal) this.#watching = undefined;
  }

  /** A condition that holds once everything that is there now was emitted. */
  async caughtUp(signal: AbortSignal): Promise<() => boolean> {
    const { items, version } = await this.#list(signal, metadataOnly);
    if (version === 0n) return () => this.#objects.size === 0;
    const versions = items.map(({ metadata }) => BigInt(metadata.resourceVersion));
    const newest = versions.reduce((most, each) => (each > most ? each : most), 0n);
    const listed = new Set(items.map(({ metadata }) => metadata.uid));
    const isRemoved = (known: KnownObject) => known.version <= version && !listed.has(known.uid);
    return () => this.version >= newest && ![...this.#objects.values()].some(isRemoved);
  }

  /** An object of a kind that cannot be listed would be written, and never seen. */
  async checkListable(): Promise<void> {
    dataOf(await this.#parts.client.ask({ path: this.#path("limit=1"), headers: metadataOnly }));
  }

  /** Whether the server's count has gone back, as after a restore from a backup: a watch would stay silent. */
  async isAheadOfServer(signal: AbortSignal): Promise<boolean> {
    const { version } = await this.#list(signal, metadataOnly);
    return version > 0n && version < this.version;
  }

  async #watch(signal: AbortSignal): Promise<void> {
    const { client, feed } = this.#parts;
    const began = performance.now();
    // A refusal comes as the answer's status or as an event.
    const refused = (status: number, text: string): void => {
      if (status === 404 && this.#objects.size === 0) this.#reach(0n);
      else if (status === 404 || status === 410) feed.gap("the server remembers no older changes");
      else throw apiError(status, text, "none");
    };
    const onLine = (line: string): void => {
      const { type, object } = parseExactly(line) as { type: string; object: KubeObject };
      if (type === "ERROR") return refused(Number(object["code"]), JSON.stringify(object));
      if (type !== "BOOKMARK") feed.emit(this.#changesOf(type, object));
      this.#reach(BigInt(object.metadata.resourceVersion));
    };
    const path = this.#path(`watch=1&allowWatchBookmarks=true&resourceVersion=${this.version}`);
    const { status, text } = await client.ask({ path, signal, onLine });
    if (status !== 200) refused(status, text);
    else if (performance.now() - began < 500)
      throw new BackendError("unavailable", "the kube-apiserver ends its watches at once");
  }

  /** All objects with the store's label, and the list's `resourceVersion`: 0 if the kind is not served. */
  async #list(signal: AbortSignal | undefined, headers = {}) {
    const items: KubeObject[] = [];
    for (let next = ""; ;) {
      const path = this.#path(`limit=500&continue=${encodeURIComponent(next)}`);
      const answer = await this.#parts.client.ask({ path, headers, signal });
      // Another team's new definition must not stop a store whose user has no rights to it.
      const isHidden = answer.status === 403 && this.#isLate && this.version === 0n;
      const list = isHidden ? undefined : (dataOf(answer) as ObjectList | undefined);
      items.push(...(list?.items ?? []));
      next = list?.metadata.continue ?? "";
      if (next === "") return { items, version: BigInt(list?.metadata.resourceVersion ?? 0) };
    }
  }

  /** What an event changes in the store: nothing where only the status or fields of others have changed. */
  #changesOf(type: string, object: KubeObject): StoreChange[] {
    const ref = referenceOf(object, this.kind, this.#parts.prefix);
    const before = this.known(ref);
    const found = type === "DELETED" ? undefined : readObject(object, this.kind, this.#parts);
    if (found === undefined)
      return this.#objects.delete(referenceKey(ref)) ? [{ type: "remove", ref }] : [];
    this.#objects.set(referenceKey(ref), knownOf(object, found));
    return found.type === "put" && found.entry.revision === before?.revision ? [] : [found];
  }

  #reach(version: bigint): void {
    this.version = version;
    this.#parts.feed.wake();
  }

  #path(query: string): string {
    const selector = encodeURIComponent(`${storeLabel}=${this.#parts.store}`);
    return `${collectionPath(this.kind, this.#namespace)}?labelSelector=${selector}&${query}`;
  }
}
