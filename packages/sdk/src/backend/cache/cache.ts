/** The store's state in memory: what reads are served from. */

import type { ResourceRef } from "../../contract/index.ts";
import { compareText } from "../../reference/index.ts";
import type { Turns } from "../async/turns.ts";
import type { Entry } from "./entry.ts";
import { sortSteps } from "./sort.ts";

/**
 * The entries of one namespace: by name, in list order, or both. Each is made of the other one when it is
 * first asked for, and a change leaves only the names. What is still being sorted has its names.
 */
interface NamespaceShelf {
  byName: Map<string, Entry> | undefined;
  sorted: Entry[] | Promise<readonly Entry[]> | undefined;
}

/** The namespaces of one kind ("" has what is in none), and all their entries likewise. */
interface KindShelf {
  readonly namespaces: Map<string, NamespaceShelf>;
  sorted: Promise<readonly Entry[]> | undefined;
}

interface Place {
  readonly kindShelf: KindShelf;
  readonly shelf: NamespaceShelf;
}

/**
 * Entries by reference. Lists are of the moment in which they are asked for, and never change under their reader. The keys are
 * the references' own texts: one text made of all three for each entry would be a tenth of the memory.
 */
export class EntryCache {
  #kinds = new Map<string, KindShelf>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get({ kind, namespace = "", name }: ResourceRef): Entry | undefined {
    const shelf = this.#kinds.get(kind)?.namespaces.get(namespace);
    return shelf === undefined ? undefined : namesOf(shelf).get(name);
  }

  set(entry: Entry): void {
    const { kindShelf, shelf } = this.#placeOf(entry.ref);
    this.#put(entry, shelf);
    kindShelf.sorted = undefined;
  }

  delete({ kind, namespace = "", name }: ResourceRef): void {
    const kindShelf = this.#kinds.get(kind);
    const shelf = kindShelf?.namespaces.get(namespace);
    if (kindShelf === undefined || shelf === undefined) return;
    const names = namesOf(shelf);
    if (!names.delete(name)) return;
    this.#size--;
    shelf.sorted = undefined;
    kindShelf.sorted = undefined;
    if (names.size > 0) return;
    kindShelf.namespaces.delete(namespace);
    if (kindShelf.namespaces.size === 0) this.#kinds.delete(kind);
  }

  /** The entries of a kind in list order: of one namespace, or all. */
  async list(kind: string, namespace: string | undefined, turns: Turns): Promise<readonly Entry[]> {
    const kindShelf = this.#kinds.get(kind);
    if (kindShelf === undefined) return [];
    if (namespace !== undefined) {
      const shelf = kindShelf.namespaces.get(namespace);
      return shelf === undefined ? [] : inOrder(shelf, turns);
    }
    kindShelf.sorted ??= join(
      [...kindShelf.namespaces]
        .sort(([a], [b]) => compareText(a, b))
        .map(([, shelf]) => inOrder(shelf, turns)),
    );
    return kindShelf.sorted;
  }

  /** The kinds that have entries, in snapshot order. */
  kinds(): string[] {
    return [...this.#kinds.keys()].sort(compareText);
  }

  /** Every entry, in snapshot order. */
  all(turns: Turns): Promise<readonly Entry[]> {
    return join(this.kinds().map((kind) => this.list(kind, undefined, turns)));
  }

  /** Makes these entries all there is. What comes in list order, as snapshots do, costs a list and no more. */
  replaceAll(entries: Iterable<Entry>): void {
    this.#kinds.clear();
    this.#size = 0;
    let before: Entry | undefined;
    let shelf: NamespaceShelf | undefined;
    for (const entry of entries) {
      const { kind, namespace, name } = entry.ref;
      const isNeighbour = kind === before?.ref.kind && namespace === before.ref.namespace;
      if (shelf === undefined || !isNeighbour) shelf = this.#placeOf(entry.ref).shelf;
      const sorted = Array.isArray(shelf.sorted) ? shelf.sorted : undefined;
      const last = isNeighbour ? before : sorted?.at(-1);
      if (sorted !== undefined && (last === undefined || compareText(last.ref.name, name) < 0)) {
        sorted.push(entry);
        this.#size++;
      } else this.#put(entry, shelf);
      before = entry;
    }
  }

  #put(entry: Entry, shelf: NamespaceShelf): void {
    const names = namesOf(shelf);
    const sizeBefore = names.size;
    names.set(entry.ref.name, entry);
    this.#size += names.size - sizeBefore;
    shelf.sorted = undefined;
  }

  /** Makes what another one has all there is; that one is not to be used any more. */
  takeOver(other: EntryCache): void {
    this.#kinds = other.#kinds;
    this.#size = other.#size;
  }

  /** Where an entry belongs; made if it is the first one there. */
  #placeOf({ kind, namespace = "" }: ResourceRef): Place {
    let kindShelf = this.#kinds.get(kind);
    if (kindShelf === undefined) {
      kindShelf = { namespaces: new Map(), sorted: undefined };
      this.#kinds.set(kind, kindShelf);
    }
    let shelf = kindShelf.namespaces.get(namespace);
    if (shelf === undefined) {
      shelf = { byName: undefined, sorted: [] };
      kindShelf.namespaces.set(namespace, shelf);
    }
    return { kindShelf, shelf };
  }
}

function namesOf(shelf: NamespaceShelf): Map<string, Entry> {
  if (shelf.byName === undefined) {
    const sorted = Array.isArray(shelf.sorted) ? shelf.sorted : [];
    shelf.byName = new Map(sorted.map((entry) => [entry.ref.name, entry]));
  }
  return shelf.byName;
}

/** The entries of this moment, though it takes a while to sort them. */
async function inOrder(shelf: NamespaceShelf, turns: Turns): Promise<readonly Entry[]> {
  shelf.sorted ??= turns.run(sortSteps([...namesOf(shelf).values()], compareNames));
  return shelf.sorted;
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
