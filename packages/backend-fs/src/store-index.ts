/** An in-memory index of which file holds which resource. */

import { referenceKey, type ResourceRef } from "@engenho/sdk";
import type { Layout } from "./layout.ts";

/** Marks a file that holds no readable resource. */
const damaged = Symbol("damaged");

/** Files can be at paths other than the canonical one if another implementation wrote the tree. */
export class StoreIndex {
  readonly layout: Layout;
  /**
   * Files at their canonical path that this store wrote or fsynced. The path implies the reference.
   */
  #canonical = new Set<string>();
  /** Files at their canonical path that were only found on disk, and may not be durable. */
  #canonicalUnsynced = new Set<string>();
  /** All other files, with the reference key that each holds. */
  #elsewhere = new Map<string, string | typeof damaged>();
  /** The non-canonical paths that hold a resource, by reference key. */
  #strays = new Map<string, Set<string>>();

  constructor(layout: Layout) {
    this.layout = layout;
  }

  /** Whether every file is readable and at its canonical path. */
  get isCanonical(): boolean {
    return this.#elsewhere.size === 0;
  }

  /** The paths of all indexed files. */
  *paths(): Iterable<string> {
    yield* this.#canonical;
    yield* this.#canonicalUnsynced;
    yield* this.#elsewhere.keys();
  }

  /** Forgets everything. */
  clear(): void {
    this.takeOver(new StoreIndex(this.layout));
  }

  /** Takes over the content of another index, which must not be used afterwards. */
  takeOver(other: StoreIndex): void {
    this.#canonical = other.#canonical;
    this.#canonicalUnsynced = other.#canonicalUnsynced;
    this.#elsewhere = other.#elsewhere;
    this.#strays = other.#strays;
  }

  /** Records that this store durably wrote a resource to its canonical path. */
  set(path: string): void {
    if (!this.isCanonical) this.delete(path);
    this.#canonicalUnsynced.delete(path);
    this.#canonical.add(path);
  }

  /** Records a file that was found on disk. */
  setFound(path: string, ref: ResourceRef): void {
    if (!this.isCanonical) this.delete(path);
    this.#canonical.delete(path);
    if (path === this.layout.pathOf(ref)) {
      this.#canonicalUnsynced.add(path);
      return;
    }
    this.#canonicalUnsynced.delete(path);
    const key = referenceKey(ref);
    this.#elsewhere.set(path, key);
    this.#strays.getOrInsert(key, new Set()).add(path);
  }

  /**
   * Whether a file may not be durable. This is always true of stray files, which move when they are
   * written.
   */
  isFound(path: string): boolean {
    return this.#canonicalUnsynced.has(path) || this.#elsewhere.has(path);
  }

  /** Records that a found file is now durable. */
  confirm(path: string): void {
    if (this.#canonicalUnsynced.delete(path)) this.#canonical.add(path);
  }

  /** Records a corrupt file. */
  setDamaged(path: string): void {
    this.delete(path);
    this.#elsewhere.set(path, damaged);
  }

  /** Records that a file is gone. */
  delete(path: string): void {
    this.#canonical.delete(path);
    this.#canonicalUnsynced.delete(path);
    const holder = this.#elsewhere.get(path);
    this.#elsewhere.delete(path);
    if (typeof holder !== "string") return;
    const strays = this.#strays.get(holder);
    strays?.delete(path);
    if (strays?.size === 0) this.#strays.delete(holder);
  }

  /** Whether a file holds this reference. */
  holds(path: string, ref: ResourceRef): boolean {
    if (this.#isAtCanonicalPath(path)) return path === this.layout.pathOf(ref);
    return this.#elsewhere.get(path) === referenceKey(ref);
  }

  /** Whether a file holds a different resource. */
  holdsAnother(path: string, ref: ResourceRef): boolean {
    if (this.#isAtCanonicalPath(path)) return path !== this.layout.pathOf(ref);
    const holder = this.#elsewhere.get(path);
    return typeof holder === "string" && holder !== referenceKey(ref);
  }

  /** The files that hold this resource, and corrupt files whose path can belong only to it. */
  pathsOf(ref: ResourceRef): readonly string[] {
    if (this.isCanonical) {
      const path = this.layout.pathOf(ref);
      return this.#isAtCanonicalPath(path) ? [path] : [];
    }
    const paths = new Set(this.#strays.get(referenceKey(ref)));
    for (const path of this.layout.possiblePaths(ref)) {
      const isDamaged = this.#elsewhere.get(path) === damaged;
      if (this.holds(path, ref) || (isDamaged && this.layout.isPlaceOf(path, ref))) paths.add(path);
    }
    return [...paths];
  }

  #isAtCanonicalPath(path: string): boolean {
    return this.#canonical.has(path) || this.#canonicalUnsynced.has(path);
  }
}
