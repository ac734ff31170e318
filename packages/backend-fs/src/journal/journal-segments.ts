/** Tracks the journal's segments and the changes that are not yet written to their files. */

import type { RecordFile } from "../commit/append-records.ts";
import type { Change } from "../commit/commit-batch.ts";

/** One file of the journal. */
export interface Segment extends RecordFile {
  /** The random bytes that start each of its records. */
  readonly mark: Uint8Array;
}

/** A segment with its bookkeeping. */
interface KeptSegment extends Segment {
  /** Every path that has a record in this segment, and that a replay would therefore touch. */
  readonly paths: Set<string>;
  /** The number of pending changes whose record is in this segment. */
  waiting: number;
}

/** A change that is in the journal but not yet in its file. */
interface PendingChange {
  readonly change: Change;
  /** The size of its record in bytes. */
  readonly size: number;
  readonly segment: KeptSegment;
}

/**
 * The segments, oldest first, and the newest pending change of each file. Older changes to a file
 * need not be written: a replay uses the newest one, whose segment is removed later.
 */
export class JournalSegments {
  readonly #full: KeptSegment[] = [];
  #current: KeptSegment | undefined;
  readonly #pending = new Map<string, PendingChange>();
  #pendingBytes = 0;

  /** The segment that receives new records. */
  get current(): Segment | undefined {
    return this.#current;
  }

  /** The number of files with a pending change. */
  get pending(): number {
    return this.#pending.size;
  }

  /** The total size of the pending records in bytes. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** The total size of all segments in bytes. */
  get bytes(): number {
    return this.#all().reduce((sum, { length }) => sum + length, 0);
  }

  /** Whether any sealed segments remain. */
  get hasFull(): boolean {
    return this.#full.length > 0;
  }

  /** The oldest segment, if it is sealed and has no pending changes. */
  get spent(): Segment | undefined {
    const [oldest] = this.#full;
    return oldest?.waiting === 0 ? oldest : undefined;
  }

  /** Makes a new segment the current one. */
  begin(segment: Segment): Segment {
    this.#current = { ...segment, paths: new Set(), waiting: 0 };
    return this.#current;
  }

  /** Seals the current segment. */
  end(): void {
    if (this.#current !== undefined) this.#full.push(this.#current);
    this.#current = undefined;
  }

  /**
   * Drops the oldest segment. Segments must be removed in order, or a replay would restore
   * overwritten data.
   */
  dropOldest(): void {
    this.#full.shift();
  }

  /** Whether the file's newest change is still to be written. */
  isPending(path: string): boolean {
    return this.#pending.has(path);
  }

  /** Whether a replay would touch this path. */
  has(path: string): boolean {
    return this.#all().some(({ paths }) => paths.has(path));
  }

  /** Records that a change of `size` bytes was appended to the current segment. */
  note(change: Change, size: number): void {
    const segment = this.#current;
    if (segment === undefined) return;
    for (const path of change.put === undefined ? change.removes : [change.put.path]) {
      this.#forget(path);
      const only = change.put === undefined ? { removes: [path] } : change;
      this.#pending.set(path, { change: only, size, segment });
      this.#pendingBytes += size;
      segment.paths.add(path);
      segment.waiting++;
    }
  }

  /** The pending changes, one for each file. */
  changes(): readonly Change[] {
    return [...this.#pending.values()].map(({ change }) => change);
  }

  /**
   * Marks a change from {@link changes} as written. A newer change to the same file stays pending.
   */
  written(change: Change): void {
    const path = pathOf(change);
    if (this.#pending.get(path)?.change === change) this.#forget(path);
  }

  /** The total record size of those changes that are still pending and not superseded. */
  bytesOf(changes: readonly Change[]): number {
    const pending = changes.map((change) => ({ change, now: this.#pending.get(pathOf(change)) }));
    return pending.reduce(
      (sum, { change, now }) => sum + (now?.change === change ? now.size : 0),
      0,
    );
  }

  #forget(path: string): void {
    const pending = this.#pending.get(path);
    if (pending === undefined) return;
    this.#pending.delete(path);
    this.#pendingBytes -= pending.size;
    pending.segment.waiting--;
  }

  #all(): readonly KeptSegment[] {
    return this.#current === undefined ? this.#full : [...this.#full, this.#current];
  }
}

function pathOf({ put, removes }: Change): string {
  return put?.path ?? removes[0] ?? "";
}
