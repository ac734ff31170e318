/** The in-memory cache that serves all reads. */

import type { ResourceRef } from "../../contract/index.ts";
import { compareText } from "../../reference/index.ts";
import type { TimeSlices } from "../async/time-slices.ts";
import type { Entry } from "./entry.ts";
import { sortSteps } from "./sort.ts";

/**
 * The entries of one namespace: by name, in list order, or both. Each form is built lazily from the
 * other, and a change discards the sorted one. `byName` is always set while a sort is in progress.
 */
interface NamespaceIndex {
  byName: Map<string, Entry> | undefined;
  sorted: Entry[] | Promise<readonly Entry[]> | undefined;
}

/**
 * The namespaces of one kind ("" holds cluster-scoped entries), and a cached sorted list of all its
 * entries.
 */
interface KindIndex {
  readonly namespaces: Map<string, NamespaceIndex>;
  sorted: Promise<readonly Entry[]> | undefined;
}

interface Place {
  readonly kindIndex: KindIndex;
  readonly index: NamespaceIndex;
}

/**
 * Entries by reference. A list shows the moment it was requested and never changes afterwards. The
 * maps are nested because a combined string key per entry would add about a tenth to the memory
 * use.
 */
export class EntryCache {
  #kinds = new Map<string, KindIndex>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get({ kind, namespace = "", name }: ResourceRef): Entry | undefined {
    const index = this.#kinds.get(kind)?.namespaces.get(namespace);
    return index === undefined ? undefined : namesOf(index).get(name);
  }

  set(entry: Entry): void {
    const { kindIndex, index } = this.#placeOf(entry.ref);
    this.#put(entry, index);
    kindIndex.sorted = undefined;
  }

  delete({ kind, namespace = "", name }: ResourceRef): void {
    const kindIndex = this.#kinds.get(kind);
    const index = kindIndex?.namespaces.get(namespace);
    if (kindIndex === undefined || index === undefined) return;
    const names = namesOf(index);
    if (!names.delete(name)) return;
    this.#size--;
    index.sorted = undefined;
    kindIndex.sorted = undefined;
    if (names.size > 0) return;
    kindIndex.namespaces.delete(namespace);
    if (kindIndex.namespaces.size === 0) this.#kinds.delete(kind);
  }

  /** The entries of a kind in list order: of one namespace, or all. */
  async list(
    kind: string,
    namespace: string | undefined,
    slices: TimeSlices,
  ): Promise<readonly Entry[]> {
    const kindIndex = this.#kinds.get(kind);
    if (kindIndex === undefined) return [];
    if (namespace !== undefined) {
      const index = kindIndex.namespaces.get(namespace);
      return index === undefined ? [] : inOrder(index, slices);
    }
    kindIndex.sorted ??= join(
      [...kindIndex.namespaces]
        .sort(([a], [b]) => compareText(a, b))
        .map(([, index]) => inOrder(index, slices)),
    );
    return kindIndex.sorted;
  }

  /** The kinds that have entries, in snapshot order. */
  kinds(): string[] {
    return [...this.#kinds.keys()].sort(compareText);
  }

  /** Every entry, in snapshot order. */
  all(slices: TimeSlices): Promise<readonly Entry[]> {
    return join(this.kinds().map((kind) => this.list(kind, undefined, slices)));
  }

  /**
   * Replaces all entries. Sorted input, such as a snapshot, is appended without building name maps.
   */
  replaceAll(entries: Iterable<Entry>): void {
    this.#kinds.clear();
    this.#size = 0;
    let previous: Entry | undefined;
    let index: NamespaceIndex | undefined;
    for (const entry of entries) {
      const { kind, namespace, name } = entry.ref;
      const isNeighbour = kind === previous?.ref.kind && namespace === previous.ref.namespace;
      if (index === undefined || !isNeighbour) index = this.#placeOf(entry.ref).index;
      const sorted = Array.isArray(index.sorted) ? index.sorted : undefined;
      const last = isNeighbour ? previous : sorted?.at(-1);
      if (sorted !== undefined && (last === undefined || compareText(last.ref.name, name) < 0)) {
        sorted.push(entry);
        this.#size++;
      } else this.#put(entry, index);
      previous = entry;
    }
  }

  #put(entry: Entry, index: NamespaceIndex): void {
    const names = namesOf(index);
    const sizeBefore = names.size;
    names.set(entry.ref.name, entry);
    this.#size += names.size - sizeBefore;
    index.sorted = undefined;
  }

  /** Takes over the contents of another cache, which must not be used afterwards. */
  takeOver(other: EntryCache): void {
    this.#kinds = other.#kinds;
    this.#size = other.#size;
  }

  /** Returns the indexes for a reference, creating them if necessary. */
  #placeOf({ kind, namespace = "" }: ResourceRef): Place {
    const kindIndex = this.#kinds.getOrInsertComputed(kind, () => ({
      namespaces: new Map(),
      sorted: undefined,
    }));
    const index = kindIndex.namespaces.getOrInsertComputed(namespace, () => ({
      byName: undefined,
      sorted: [],
    }));
    return { kindIndex, index };
  }
}

function namesOf(index: NamespaceIndex): Map<string, Entry> {
  if (index.byName === undefined) {
    const sorted = Array.isArray(index.sorted) ? index.sorted : [];
    index.byName = new Map(sorted.map((entry) => [entry.ref.name, entry]));
  }
  return index.byName;
}

/** Returns the entries as of this call, sorted. Sorting may take several turns. */
async function inOrder(index: NamespaceIndex, slices: TimeSlices): Promise<readonly Entry[]> {
  index.sorted ??= slices.run(sortSteps([...namesOf(index).values()], compareNames));
  return index.sorted;
}

function compareNames(a: Entry, b: Entry): number {
  return compareText(a.ref.name, b.ref.name);
}

async function join(lists: readonly Promise<readonly Entry[]>[]): Promise<readonly Entry[]> {
  const [first = [], ...others] = await Promise.all(lists);
  if (others.length === 0) return first;
  const all = [...first];
  for (const list of others) for (const entry of list) all.push(entry);
  return all;
}
