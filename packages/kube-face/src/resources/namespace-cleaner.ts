/** Empties namespaces that are being deleted, and then deletes them; the same for kinds whose definition was. */

import type { CachedObject } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import { customKinds } from "../kinds/custom-kinds.ts";
import { storeKind } from "../kinds/kind.ts";
import { deleteObject } from "./delete-object.ts";
import { isBeingDeleted } from "./finalizers.ts";
import { builtInKind, type ObjectStore } from "./object-store.ts";
import { removeObject } from "./remove-object.ts";

/**
 * How long a namespace stays as it was: `kubectl delete -f` names it first and what is in it later, and would find that
 * missing.
 */
const waitMs = 1_500;

export class NamespaceCleaner {
  readonly #store: ObjectStore;
  readonly #timers = new Set<NodeJS.Timeout>();
  #stop: (() => void)[] = [];
  #isClosed = false;

  constructor(store: ObjectStore) {
    this.#store = store;
  }

  /** Begins with what an earlier run has not ended. */
  async start(): Promise<void> {
    const namespaces = await this.#store.cacheOf(builtInKind("Namespace"));
    const definitions = await this.#store.cacheOf(builtInKind("CustomResourceDefinition"));
    for (const object of namespaces.values()) this.#look(namespaces, object);
    this.#stop = [
      namespaces.listen(({ type, object }) => {
        if (type !== "DELETED") this.#look(namespaces, object);
      }),
      definitions.listen(({ type, object }) => {
        if (type === "DELETED") this.#later(() => this.#emptyKind(object));
      }),
    ];
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#stop) stop();
    for (const timer of this.#timers) clearTimeout(timer);
  }

  #look(namespaces: KindCache, { stored, name }: CachedObject): void {
    if (isBeingDeleted(stored)) this.#later(() => this.#empty(namespaces, name));
  }

  /** What fails is tried again: the store may be away for a while. */
  #later(task: () => Promise<boolean>): void {
    if (this.#isClosed) return;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      void task()
        .catch(() => false)
        .then((isDone) => {
          if (!isDone) this.#later(task);
        });
    }, waitMs).unref();
    this.#timers.add(timer);
  }

  /** Done as soon as the namespace is gone, or made anew: what is in it now belongs to the new one. */
  async #empty(namespaces: KindCache, name: string): Promise<boolean> {
    const leaving = (): CachedObject | undefined => {
      const namespace = namespaces.get(undefined, name);
      return namespace !== undefined && isBeingDeleted(namespace.stored) ? namespace : undefined;
    };
    let isEmpty = true;
    for (const kind of await this.#store.kindsInUse()) {
      if (!kind.isNamespaced) continue;
      const cache = await this.#store.cacheOf(kind);
      for (const object of [...cache.values()].filter(({ namespace }) => namespace === name)) {
        if (leaving() === undefined) return true;
        isEmpty = (await deleteObject(this.#store, kind, object)) && isEmpty;
      }
    }
    const namespace = leaving();
    if (isEmpty && namespace !== undefined) await removeObject(this.#store, namespaces, namespace);
    return isEmpty;
  }

  /** Done as soon as something declares the kind again. */
  async #emptyKind(definition: CachedObject): Promise<boolean> {
    const [kind] = customKinds(definition.stored);
    if (kind === undefined) return true;
    const name = storeKind(kind);
    let isEmpty = true;
    for (const object of [...(await this.#store.cacheOf(kind)).values()]) {
      if ((await this.#store.kinds()).some((one) => storeKind(one) === name)) return true;
      isEmpty = (await deleteObject(this.#store, kind, object)) && isEmpty;
    }
    return isEmpty;
  }
}
