/** What it costs to open a store, which decides when a checkpoint is due. */

import type { LogState } from "../replica/log-state.ts";
import type { StoredRecord } from "../layout/records.ts";

/** A small store gets a checkpoint after this many small commits. */
const leastCommits = 32;

/** Every command opens its store, so only the next limit makes an open read more commits. */
const preferredMaxCommits = 256;

/** However large the store is, checkpoints add no more uploads than this to each commit. */
const mostBytesPerCommit = 64 * 1024;

/**
 * A smaller download is not worth a checkpoint. Each one removes commits, and a handle that still
 * needed them resets its watches.
 */
const leastDownloadBytes = 8 * 1024 * 1024;

/** How far back another handle's checkpoint can be accounted for exactly. */
const rememberedCommits = 1_024;

/** The sizes at one position. */
interface Mark {
  readonly position: number;
  /** The envelopes of the store. */
  readonly liveBytes: number;
  /** The envelopes of all commits that have been counted. */
  readonly loggedBytes: number;
}

export class LogCost {
  /** The newest checkpoint that this handle knows. */
  #base: Mark;
  #latest: Mark;
  readonly #recent: Mark[] = [];

  /** @param state It has been read from a checkpoint, or is empty. */
  constructor({ position, bytes }: LogState) {
    this.#base = { position, liveBytes: bytes, loggedBytes: 0 };
    this.#latest = this.#base;
  }

  /** Whether an open downloads more than twice the live data. */
  get hasManyBytes(): boolean {
    const download = this.#base.liveBytes + this.#latest.loggedBytes - this.#base.loggedBytes;
    return download > Math.max(2 * this.#latest.liveBytes, leastDownloadBytes);
  }

  /**
   * Frequent checkpoints cost each write uploads, and rare ones cost each open requests. The sum is
   * lowest if their interval grows with the square root of the store: 256 commits at 1 MiB.
   */
  get hasManyCommits(): boolean {
    const { position, liveBytes } = this.#latest;
    const balanced = Math.min(Math.sqrt(liveBytes) / 4, preferredMaxCommits);
    const interval = Math.max(balanced, liveBytes / mostBytesPerCommit, leastCommits);
    return position - this.#base.position >= interval;
  }

  /** Counts a commit of any handle. @param state The state after it. */
  count({ position, changes }: StoredRecord, state: LogState): void {
    const bytes = changes.reduce((sum, { envelope }) => sum + (envelope?.length ?? 0), 0);
    this.#latest = {
      position,
      liveBytes: state.bytes,
      loggedBytes: this.#latest.loggedBytes + bytes,
    };
    if (this.#recent.push(this.#latest) > rememberedCommits) this.#recent.shift();
  }

  /** Some handle has written a checkpoint. */
  noteCheckpoint(position: number): void {
    if (position <= this.#base.position) return;
    const nearest = this.#recent.find((mark) => mark.position >= position) ?? this.#latest;
    this.#base = { ...nearest, position };
  }
}
