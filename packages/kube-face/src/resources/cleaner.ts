/**
 * Finishes the deletions that controllers finish in a cluster: namespaces, definitions, foreground
 * and orphaning deletions, and Pods whose grace period is over. It never touches an object that the
 * backend's system manages.
 */

import { mapLimited } from "@engenho/sdk/internal";
import {
  type CachedObject,
  cacheKey,
  type Change,
  type ObjectKey,
  rangeOfNamespace,
} from "../cache/cached-object.ts";
import { builtInKinds } from "../kinds/built-in-kinds.ts";
import { declaredKinds } from "../kinds/custom-kinds.ts";
import { isEstablished, nameConflictOf } from "../kinds/established.ts";
import { isBuiltIn, type Kind, storeKind } from "../kinds/kind.ts";
import { withMetadata } from "../values/json.ts";
import { at, textAt } from "../values/read.ts";
import { deleteObject } from "./delete-object.ts";
import { orphanDependents } from "./delete-orphaning.ts";
import { dependentsOf, removeOwner } from "./dependents.ts";
import {
  finalizersOf,
  foregroundFinalizer,
  gracePeriodOf,
  hasContents,
  hasFinalizers,
  isBeingDeleted,
  isStopping,
  orphanFinalizer,
  ownersOf,
} from "./finalizers.ts";
import { definitionKind, namespaceKind, type ObjectStore } from "./object-store.ts";
import { removeObject, removeUnreadable } from "./persist.ts";
import { uidOf } from "./shown-object.ts";
import { stopObject } from "./stop-object.ts";
import { writeObject } from "./write-object.ts";

/**
 * The delay before each attempt. `kubectl delete -f` deletes a namespace before the objects in it,
 * and would report them as missing if the namespace were emptied at once.
 */
const delayMs = 1_500;

/** Deletes that are in flight together share a store's round trips. */
const deletesInFlight = 32;

/** A task resolves to true when it is done. Otherwise, or if it fails, it runs again. */
type Task = () => Promise<boolean>;

export class Cleaner {
  readonly #store: ObjectStore;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  #isClosed = false;

  constructor(store: ObjectStore) {
    this.#store = store;
  }

  /**
   * Loads namespaces and definitions, which resumes the deletions that an earlier run did not
   * finish.
   */
  async start(): Promise<void> {
    this.#store.listen((kind, change) => this.#onChange(kind, change));
    for (const kind of [namespaceKind, definitionKind]) {
      if (this.#store.managementOf(kind, undefined) !== "objects") await this.#store.cacheOf(kind);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }

  /**
   * Advances the deletion of an object now. Resolves to true if there is nothing more for the
   * cleaner to do.
   */
  async finish(kind: Kind, key: ObjectKey): Promise<boolean> {
    const object = await this.#terminating(kind, key);
    if (object === undefined) return true;
    if (finalizersOf(object.stored).includes(orphanFinalizer)) {
      // The request that marked the object does this itself, unless it is interrupted.
      await orphanDependents(this.#store, kind, object, uidOf(kind, object));
    }
    if (finalizersOf(object.stored).includes(foregroundFinalizer)) {
      if (!(await this.#deleteDependents(kind, object))) return false;
    }
    if (object.management === "status" && !hasContents(kind)) return this.#stop(kind, key);
    if (gracePeriodOf(object.stored) > 0) return this.#endGracePeriod(kind, object);
    if (!hasContents(kind)) return true;
    return (await this.#deleteContents(kind, object)) && this.#removeEmptied(kind, key);
  }

  /**
   * Removes a terminating namespace even if finalizers keep some of its objects, as a PUT to
   * `/finalize` does.
   */
  async finalizeNamespace(key: ObjectKey): Promise<void> {
    const namespace = await this.#terminating(namespaceKind, key);
    if (namespace === undefined) return;
    await this.#deleteContents(namespaceKind, namespace);
    await this.#removeEmptied(namespaceKind, key);
  }

  /**
   * Only a `deletionTimestamp` starts a cascade. An object that merely disappears from the store,
   * as in a restore, takes nothing with it.
   */
  #onChange(kind: Kind, { type, object }: Change): void {
    if (object.management === "objects") return;
    if (isBuiltIn(kind, definitionKind.kind)) this.#schedule("names", () => this.#acceptNames());
    if (type === "DELETED" || !isTerminating(object)) return;
    this.#schedule(`${storeKind(kind)}/${cacheKey(object)}`, () => this.finish(kind, object));
  }

  #schedule(id: string, task: Task): void {
    if (this.#isClosed || this.#timers.has(id)) return;
    const run = async (): Promise<void> => {
      this.#timers.delete(id);
      const isDone = await task().catch(() => false);
      if (!isDone) this.#schedule(id, task);
    };
    this.#timers.set(id, setTimeout(() => void run(), delayMs).unref());
  }

  /** A definition whose names were in use gets them once they are free. Every write checks that. */
  async #acceptNames(): Promise<true> {
    const definitions = await this.#store.cacheOf(definitionKind);
    for (const { name, stored } of [...definitions.values()]) {
      // kube-apiserver establishes a definition in a second write, which it may not have got to.
      const isSettled = nameConflictOf(stored) === undefined && isEstablished(stored);
      if (isSettled || isBeingDeleted(stored)) continue;
      await writeObject(this.#store, {
        kind: definitionKind,
        namespace: undefined,
        name,
        verb: "internal",
        change: (shown = {}) => shown,
      });
    }
    return true;
  }

  /** Returns undefined if the object is gone, or was created again in the meantime. */
  async #terminating(kind: Kind, key: ObjectKey): Promise<CachedObject | undefined> {
    const object = (await this.#store.catchUp(kind)).get(key);
    return object !== undefined && isTerminating(object) ? object : undefined;
  }

  /**
   * Repeats a delete that an earlier run may have left unfinished. The system applies the grace
   * period.
   */
  async #stop(kind: Kind, key: ObjectKey): Promise<true> {
    const object = await this.#terminating(kind, key);
    if (object !== undefined && (isStopping(object) || !hasFinalizers(object.stored))) {
      await stopObject(this.#store, kind, object);
    }
    return true;
  }

  /** There is no kubelet to confirm that the Pod has stopped. */
  async #endGracePeriod(kind: Kind, pod: CachedObject): Promise<boolean> {
    const deadline = Date.parse(textAt(pod.stored, "metadata", "deletionTimestamp") ?? "");
    if (Date.now() < deadline) return false;
    await deleteObject(this.#store, kind, pod, { gracePeriodSeconds: 0, onlyAt: pod.revision });
    return true;
  }

  async #deleteDependents(kind: Kind, owner: CachedObject): Promise<boolean> {
    const uid = uidOf(kind, owner);
    let isBlocked = false;
    for (const dependent of await dependentsOf(this.#store, owner.namespace, uid)) {
      // A restore may have cancelled the deletion.
      const current = await this.#terminating(kind, owner);
      if (current === undefined || uidOf(kind, current) !== uid) return false;
      const { object } = dependent;
      const owners = ownersOf(object.stored);
      if (owners.length > 1) {
        await removeOwner(this.#store, dependent, uid);
        continue;
      }
      isBlocked ||= at(owners[0], "blockOwnerDeletion") === true;
      if (isBeingDeleted(object.stored)) continue;
      const options = { propagationPolicy: "Foreground", onlyAt: object.revision };
      const result = await deleteObject(this.#store, dependent.kind, object, options);
      // It has changed since it was listed, so the next round judges it again.
      if (!result.isGone && !isBeingDeleted(result.object)) isBlocked = true;
    }
    if (isBlocked) return false;
    await writeObject(this.#store, {
      kind,
      namespace: owner.namespace,
      name: owner.name,
      verb: "internal",
      change: (shown = {}) => {
        const finalizers = finalizersOf(shown).filter((name) => name !== foregroundFinalizer);
        return withMetadata(shown, { finalizers });
      },
    });
    return true;
  }

  /**
   * Deletes the objects in a namespace, or those of a definition. Resolves to true if none is left.
   */
  async #deleteContents(kind: Kind, container: CachedObject): Promise<boolean> {
    const isWanted = async (): Promise<boolean> =>
      (await this.#terminating(kind, container)) !== undefined;
    if (isBuiltIn(kind, definitionKind.kind)) {
      // A definition that was never established has no objects. Those of its kind are another's.
      const [declared] = isEstablished(container.stored) ? declaredKinds(container.stored) : [];
      if (declared === undefined || (await this.#hasOtherDefinition(declared))) return true;
      return this.#deleteAll(declared, undefined, isWanted);
    }
    return this.emptyNamespace(container.name, isWanted);
  }

  /** Deletes the objects in a namespace while `isWanted`. Resolves to true if none is left. */
  async emptyNamespace(name: string, isWanted: () => Promise<boolean>): Promise<boolean> {
    let isEmpty = true;
    for (const contained of await this.#store.kindsInUse()) {
      if (!contained.isNamespaced) continue;
      if (!(await this.#deleteAll(contained, name, isWanted))) isEmpty = false;
    }
    return isEmpty;
  }

  /**
   * The store keys objects by kind and group, so a built-in kind or a second definition can own the
   * same objects.
   */
  async #hasOtherDefinition(kind: Kind): Promise<boolean> {
    const definitions = [...(await this.#store.cacheOf(definitionKind)).values()];
    const remaining = definitions
      .filter(({ stored }) => isEstablished(stored) && !isBeingDeleted(stored))
      .flatMap(({ stored }) => declaredKinds(stored));
    return [...builtInKinds, ...remaining].some((other) => storeKind(other) === storeKind(kind));
  }

  /**
   * @param isWanted Checked before each deletion, because the container can be created again at any
   *   time.
   */
  async #deleteAll(
    kind: Kind,
    namespace: string | undefined,
    isWanted: () => Promise<boolean>,
  ): Promise<boolean> {
    if (this.#store.managementOf(kind, namespace) === "objects") return true;
    const cache = await this.#store.catchUp(kind);
    const unreadable = cache.unreadable.objects(namespace);
    const objects = cache.current
      .values(rangeOfNamespace(namespace))
      .filter(({ management }) => management !== "objects")
      .toArray();
    let isEmpty = true;
    let isCancelled = false;
    const mayContinue = async (): Promise<boolean> => {
      if (!isCancelled && !(await isWanted())) isCancelled = true;
      return !isCancelled;
    };
    await mapLimited(unreadable, deletesInFlight, async (entry) => {
      if (!(await mayContinue())) return;
      // Only kube-apiserver can mark such an object as terminating.
      if (entry.hasFinalizers === true) isEmpty = false;
      else await removeUnreadable(this.#store, kind, entry);
    });
    await mapLimited(objects, deletesInFlight, async (object) => {
      const { revision } = cache.get(object) ?? object;
      if (!(await mayContinue())) return;
      // Only an object that really runs needs time to stop.
      const gracePeriodSeconds = object.management === "status" ? undefined : 0;
      // Any version from before the container was last checked may go, or a busy object would stay.
      const { isGone } = await deleteObject(this.#store, kind, object, {
        gracePeriodSeconds,
        onlyAt: revision,
      });
      if (!isGone) isEmpty = false;
    });
    return isEmpty || isCancelled;
  }

  /** If the object has finalizers, removing one is a change that schedules it again. */
  async #removeEmptied(kind: Kind, key: ObjectKey): Promise<true> {
    const object = await this.#terminating(kind, key);
    if (object !== undefined && !hasFinalizers(object.stored)) {
      await removeObject(this.#store, kind, object);
    }
    return true;
  }
}

function isTerminating(object: CachedObject): boolean {
  return isBeingDeleted(object.stored) || isStopping(object);
}
