/** What clients can see: the published keys, with their recent history. */

import { bisect } from "@engenho/sdk/internal";
import type { KeyValue, RangeRequest } from "../protocol/messages.ts";
import { etcdError } from "../protocol/rpc-error.ts";
import { contains, type KeyRange } from "./range-index.ts";

/** A published version of a key. */
export interface Version extends KeyValue {
  /** The version before this one, until it is compacted. */
  before: Version | undefined;
}

type Selection = Pick<RangeRequest, "key" | "rangeEnd" | "limit" | "revision" | "countOnly">;

/** A key that exists, or whose deletion has not been compacted. */
interface Slot {
  readonly key: string;
  newest: Version;
}

/** The memory that a version takes besides its key and value, roughly. */
const versionOverhead = 512;

/** The indexes of the first slot in a range, and of the first one after it. */
function boundsOf(sorted: readonly Slot[], { key, end }: KeyRange): readonly [number, number] {
  const start = bisect(sorted, (slot) => slot.key < key);
  const stop = end === undefined ? sorted.length : bisect(sorted, (slot) => slot.key < end);
  return [start, Math.max(start, stop)];
}

/** Returns undefined in place of a deletion. */
export function unlessDeleted<T extends KeyValue>(version: T | undefined): T | undefined {
  return version === undefined || version.version === 0 ? undefined : version;
}

export class Keyspace {
  #revision: number;
  #compacted: number;
  #startedEmpty: boolean;
  readonly #slots = new Map<string, Slot>();
  #sorted: Slot[];
  /** The slots whose newest version is a deletion, in the same order. */
  #deleted: Slot[] = [];
  /** The changes after the compacted revision, in order. */
  readonly #log: Version[] = [];
  #keyCount = 0;
  #bytes = 0;
  #historyBytes = 0;
  #earlyCompactions = 0;

  /** @param revision Greater than that of every version. There is no history before it. */
  constructor(versions: Iterable<KeyValue>, revision: number) {
    for (const version of versions) {
      this.#slots.set(version.key, { key: version.key, newest: linked(version, undefined) });
      this.#count(version, 1);
    }
    this.#sorted = [...this.#slots.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
    this.#startedEmpty = this.#slots.size === 0;
    this.#revision = revision;
    this.#compacted = revision - 1;
  }

  /** The revision of the last published change. */
  get revision(): number {
    return this.#revision;
  }

  /** A range may be at this revision. A watch must start after it. */
  get compacted(): number {
    return this.#compacted;
  }

  /** Whether the log leads from an empty store to the current state. */
  get hasWholeHistory(): boolean {
    return this.#startedEmpty;
  }

  get keyCount(): number {
    return this.#keyCount;
  }

  /** The size of the current keys and values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The memory that old versions take, roughly. */
  get historyBytes(): number {
    return this.#historyBytes;
  }

  /** How often {@link limitHistory} has compacted. */
  get earlyCompactions(): number {
    return this.#earlyCompactions;
  }

  get(key: string): KeyValue | undefined {
    return unlessDeleted(this.#slots.get(key)?.newest);
  }

  /** @throws RpcError If the revision is compacted or in the future. */
  range({ key, rangeEnd, limit, revision, countOnly }: Selection): {
    readonly found: readonly KeyValue[];
    readonly count: number;
  } {
    if (revision > this.#revision) throw etcdError("futureRevision");
    if (revision > 0 && revision < this.#compacted) throw etcdError("compacted");
    const at = revision > 0 ? revision : this.#revision;
    const end = rangeEnd === "" ? `${key}\0` : rangeEnd;
    const range = { key, end: end === "\0" ? undefined : end };
    const [start, stop] = boundsOf(this.#sorted, range);
    const room = countOnly ? 0 : limit > 0 ? limit : Infinity;
    const found: KeyValue[] = [];
    for (let index = start; index < stop; index++) {
      if (found.length === room) return { found, count: this.#countAt(range, at) };
      let version = this.#sorted[index]?.newest;
      while (version !== undefined && version.modRevision > at) version = version.before;
      if (version !== undefined && version.version !== 0) found.push(version);
    }
    return { found, count: found.length };
  }

  /** The log, and the index of its first change at or after a revision. */
  changesFrom(revision: number): { readonly log: readonly Version[]; readonly start: number } {
    const log = this.#log;
    // Without gaps in between, a reader that is n revisions behind needs the last n changes.
    const guess = log.length - (this.#revision - revision + 1);
    if (guess >= 0 && log[guess]?.modRevision === revision) return { log, start: guess };
    return { log, start: bisect(log, ({ modRevision }) => modRevision < revision) };
  }

  /** Makes a change visible. Its revision must be greater than the current one. */
  publish(change: KeyValue): void {
    const slot = this.#slots.get(change.key);
    const version = linked(change, slot?.newest);
    if (slot === undefined) this.#insert({ key: change.key, newest: version });
    else slot.newest = version;
    this.#noteDeletion(version);
    this.#log.push(version);
    this.#revision = change.modRevision;
    this.#count(version.before, -1);
    this.#count(version, 1);
    this.#historyBytes += weightOf(version);
  }

  /** Forgets the history before a revision. */
  compact(revision: number): void {
    if (revision <= this.#compacted) return;
    const count = bisect(this.#log, ({ modRevision }) => modRevision <= revision);
    for (const version of this.#log.splice(0, count)) {
      this.#historyBytes -= weightOf(version);
      version.before = undefined;
      if (version.version === 0 && this.#slots.get(version.key)?.newest === version)
        this.#slots.delete(version.key);
    }
    if (this.#sorted.length > this.#slots.size) {
      const isKept = ({ key }: Slot): boolean => this.#slots.has(key);
      this.#sorted = this.#sorted.filter(isKept);
      this.#deleted = this.#deleted.filter(isKept);
    }
    this.#compacted = revision;
    this.#startedEmpty = false;
  }

  /**
   * Compacts the oldest changes if the history is too large. It frees a quarter, so it rarely runs.
   */
  limitHistory(maxBytes: number): void {
    if (this.#historyBytes <= maxBytes) return;
    this.#earlyCompactions++;
    let excess = this.#historyBytes - maxBytes * 0.75;
    const last = this.#log.find((version) => (excess -= weightOf(version)) <= 0);
    this.compact(last?.modRevision ?? this.#revision);
  }

  #insert(slot: Slot): void {
    this.#slots.set(slot.key, slot);
    const index = bisect(this.#sorted, ({ key }) => key < slot.key);
    this.#sorted.splice(index, 0, slot);
  }

  /** Keeps `#deleted` in step with a key's newest version. */
  #noteDeletion({ key, version, before }: Version): void {
    const isDeleted = version === 0;
    if (isDeleted === (before?.version === 0)) return;
    const index = bisect(this.#deleted, (slot) => slot.key < key);
    if (isDeleted) this.#deleted.splice(index, 0, this.#slots.get(key) as Slot);
    else this.#deleted.splice(index, 1);
  }

  /** Every page reports the count, so it must not visit the rest of the range. */
  #countAt(range: KeyRange, revision: number): number {
    const [start, stop] = boundsOf(this.#sorted, range);
    const [firstDeleted, afterDeleted] = boundsOf(this.#deleted, range);
    let count = stop - start - (afterDeleted - firstDeleted);
    for (const change of this.#log.slice(this.changesFrom(revision + 1).start)) {
      if (!contains(range, change.key)) continue;
      if (unlessDeleted(change) !== undefined) count--;
      if (unlessDeleted(change.before) !== undefined) count++;
    }
    return count;
  }

  #count(version: KeyValue | undefined, sign: 1 | -1): void {
    if (version === undefined || version.version === 0) return;
    this.#keyCount += sign;
    this.#bytes += sign * (version.key.length + version.value.length);
  }
}

function linked(change: KeyValue, before: Version | undefined): Version {
  const { createRevision, modRevision, version, value, lease } = change;
  // All versions of a key share one string.
  const key = before?.key ?? change.key;
  return { key, createRevision, modRevision, version, value, lease, before };
}

/** What a change keeps in memory that the current state does not need. */
function weightOf({ key, before }: Version): number {
  return versionOverhead + key.length + (before?.value.length ?? 0);
}
