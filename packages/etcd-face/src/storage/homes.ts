/** Remembers which resource holds each key. */

import { type Envelope, referenceKey, type ResourceRef, type Revision } from "@engenho/sdk";

/** The resource of a key. */
export interface Home {
  readonly key: string;
  readonly ref: ResourceRef;
  /** The store's revision of the resource, or undefined if it does not exist. */
  revision: Revision | undefined;
  /** The format that its envelope declares. */
  format: Envelope["format"];
}

export class Homes {
  readonly #byKey = new Map<string, Home>();
  readonly #byRef = new Map<string, Home>();
  /** The resources that hold no key. The face never changes them. */
  readonly #unusable = new Set<string>();

  of(key: string): Home | undefined {
    return this.#byKey.get(key);
  }

  at(ref: ResourceRef): Home | undefined {
    return this.#byRef.get(referenceKey(ref));
  }

  all(): IterableIterator<Home> {
    return this.#byKey.values();
  }

  isFree(ref: ResourceRef): boolean {
    const id = referenceKey(ref);
    return !this.#byRef.has(id) && !this.#unusable.has(id);
  }

  add(key: string, ref: ResourceRef): Home {
    const home: Home = { key, ref, revision: undefined, format: undefined };
    this.set(home);
    return home;
  }

  set(home: Home): void {
    const id = referenceKey(home.ref);
    this.#byKey.set(home.key, home);
    this.#byRef.set(id, home);
    this.#unusable.delete(id);
  }

  remove({ key, ref }: Home): void {
    this.#byKey.delete(key);
    this.#byRef.delete(referenceKey(ref));
  }

  /** Records whether a resource exists that holds no key. */
  setUnusable(ref: ResourceRef, isUnusable: boolean): void {
    if (isUnusable) this.#unusable.add(referenceKey(ref));
    else this.#unusable.delete(referenceKey(ref));
  }
}
