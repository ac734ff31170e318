/** The in-memory cache that serves all reads. */

import type { ResourceRef } from "../../contract/index.ts";
import { compareText } from "../../reference/index.ts";
import type { TimeSlices } from "../async/time-slices.ts";
import { bisect } from "./bisect.ts";
import type { Entry } from "./entry.ts";
import { firstAfter } from "./select-entries.ts";
import { sortSteps } from "./sort.ts";

/** This many changes of a sorted list cost about as much as sorting it again. */
const maxEdits = 1_024;

/**
 * The entries of one namespace: by name, in list order, or both. Each form is built lazily from the
 * other. `byName` is always set while a sort is in progress.
 */
interface NamespaceIndex {
  byName: Map<string, Entry> | undefined;
  sorted: Entry[] | Promise<readonly Entry[]> | undefined;
  /**
   * The changes of `sorted` since it was last listed. Undefined if it never was: a change then
   * discards it.
   */
  edits: number | undefined;
}

/**
 * The namespaces of one kind ("" holds cluster-scoped entries), and a cached sorted list of all its
 * entries.
 */
interface KindIndex {
  readonly namespaces: Map<string, NamespaceIndex>;
  /** The same in list order, until one is added or removed. */
  order: readonly (readonly [string, NamespaceIndex])[] | undefined;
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
    editSorted(index, name, undefined);
    kindIndex.sorted = undefined;
    if (names.size > 0) return;
    kindIndex.namespaces.delete(namespace);
    kindIndex.order = undefined;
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
    kindIndex.sorted ??= join(orderOf(kindIndex).map(([, index]) => inOrder(index, slices)));
    return kindIndex.sorted;
  }

  /**
   * The first `count` entries of a kind that follow `after`. It looks only at the namespaces that
   * hold them.
   */
  async page(
    kind: string,
    after: ResourceRef | undefined,
    count: number,
    slices: TimeSlices,
  ): Promise<readonly Entry[]> {
    const kindIndex = this.#kinds.get(kind);
    if (kindIndex === undefined || compareText(after?.kind ?? kind, kind) > 0) return [];
    const order = orderOf(kindIndex);
    const from = after?.kind === kind ? (after.namespace ?? "") : "";
    const first = bisect(order, ([namespace]) => compareText(namespace, from) < 0);
    const lists: Promise<readonly Entry[]>[] = [];
    for (let place = first, found = 0; found < count; place++) {
      const [namespace, index] = order[place] ?? [];
      if (index === undefined) break;
      lists.push(inOrder(index, slices));
      // All entries of that namespace may come before `after`.
      if (after === undefined || namespace !== from) found += sizeOf(index);
    }
    const entries: Entry[] = [];
    for (const list of await Promise.all(lists)) {
      const start = firstAfter(list, after);
      for (const entry of list.slice(start, start + count - entries.length)) entries.push(entry);
    }
    return entries;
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
    editSorted(index, entry.ref.name, entry);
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
      order: undefined,
      sorted: undefined,
    }));
    const index = kindIndex.namespaces.getOrInsertComputed(namespace, () => {
      kindIndex.order = undefined;
      return { byName: undefined, sorted: [], edits: undefined };
    });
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

function sizeOf({ byName, sorted }: NamespaceIndex): number {
  return Array.isArray(sorted) ? sorted.length : (byName?.size ?? 0);
}

function orderOf(kindIndex: KindIndex): NonNullable<KindIndex["order"]> {
  return (kindIndex.order ??= [...kindIndex.namespaces].sort(([a], [b]) => compareText(a, b)));
}

/**
 * Keeps a list that is being read in order, so that its next page need not sort it again.
 *
 * @param entry Undefined if the name was deleted.
 */
function editSorted(index: NamespaceIndex, name: string, entry: Entry | undefined): void {
  const { sorted, edits } = index;
  if (!Array.isArray(sorted) || edits === undefined || edits === maxEdits) {
    index.sorted = undefined;
    return;
  }
  // The last list may still be in use.
  const own = edits === 0 ? sorted.slice() : sorted;
  const place = bisect(own, ({ ref }) => compareText(ref.name, name) < 0);
  if (entry === undefined) own.splice(place, 1);
  else own.splice(place, own[place]?.ref.name === name ? 1 : 0, entry);
  index.sorted = own;
  index.edits = edits + 1;
}

/** Returns the entries as of this call, sorted. Sorting may take several turns. */
async function inOrder(index: NamespaceIndex, slices: TimeSlices): Promise<readonly Entry[]> {
  index.edits = 0;
  if (index.sorted !== undefined) return index.sorted;
  const sorting = slices.run(sortSteps([...namesOf(index).values()], compareNames));
  index.sorted = sorting;
  const sorted = await sorting;
  if (index.sorted === sorting) index.sorted = sorted;
  return sorted;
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
