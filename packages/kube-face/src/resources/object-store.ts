/** The store as the API sees it: its kinds, and a cache of each one that was asked for. */

import type { Capabilities, StoreBackend } from "@engenho/sdk";
import { KindCache } from "../cache/kind-cache.ts";
import { builtInKinds } from "../kinds/built-in-kinds.ts";
import { customKinds } from "../kinds/custom-kinds.ts";
import { isStored, type Kind, storeKind } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import { givenObjects } from "./given-objects.ts";

export class ObjectStore {
  readonly backend: StoreBackend;
  readonly requiresNamespaces: boolean;
  readonly #caches = new Map<string, KindCache>();
  /** What each definition declares, as long as it is the same. */
  readonly #custom = new WeakMap<JsonObject, readonly Kind[]>();

  /** @param requiresNamespaces Whether objects can only be created in namespaces that exist. */
  constructor(backend: StoreBackend, requiresNamespaces: boolean) {
    this.backend = backend;
    this.requiresNamespaces = requiresNamespaces;
  }

  /** Kubernetes' own kinds, then those that definitions in the store declare. */
  async kinds(): Promise<readonly Kind[]> {
    const definitions = await this.cacheOf(builtInKind("CustomResourceDefinition"));
    const declared = [...definitions.values()].flatMap(({ stored }) => {
      const kinds = this.#custom.get(stored) ?? customKinds(stored);
      this.#custom.set(stored, kinds);
      return kinds;
    });
    return [...builtInKinds, ...declared].filter((kind) => this.#holds(kind));
  }

  /** The kinds that can have objects now. Where the store says which it has, no watch is opened for the others. */
  async kindsInUse(): Promise<readonly Kind[]> {
    const present = await this.backend.kinds?.();
    return (await this.kinds()).filter(
      (kind) => isStored(kind) && (present?.includes(storeKind(kind)) ?? true),
    );
  }

  /** @param name A kind as the store's references have it. */
  preconditionsOf(name: string): Capabilities["preconditions"] {
    const { kinds, preconditions } = this.backend.capabilities;
    if (kinds === "any") return preconditions;
    const held = kinds.find(({ kind }) => kind === name) ?? kinds.find(({ kind }) => kind === "*");
    return held?.preconditions ?? preconditions;
  }

  /** A backend of a system that has its own kinds holds no others. */
  #holds(kind: Kind): boolean {
    const { kinds } = this.backend.capabilities;
    return kinds === "any" || kinds.some((held) => ["*", storeKind(kind)].includes(held.kind));
  }

  /** @throws BackendError While the store cannot be followed. */
  async cacheOf(kind: Kind): Promise<KindCache> {
    const name = storeKind(kind);
    let cache = this.#caches.get(name);
    if (cache === undefined) {
      const given = givenObjects(name);
      cache = new KindCache(this.#holds(kind) ? this.backend : undefined, {
        kind: name,
        isNamespaced: kind.isNamespaced,
        given,
      });
      this.#caches.set(name, cache);
    }
    await cache.ready();
    return cache;
  }

  /** Ends the watches; the backend stays open. */
  async close(): Promise<void> {
    await Promise.all([...this.#caches.values()].map((cache) => cache.close()));
  }
}

/** One of Kubernetes' own kinds. */
export function builtInKind(name: string): Kind {
  const found = builtInKinds.find(({ kind }) => kind === name);
  if (found === undefined) throw new Error(`${name} is no kind of Kubernetes`);
  return found;
}
