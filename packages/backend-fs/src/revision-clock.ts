/**
 * Revisions are unique file mtimes, so they are stored with the files and need no separate index.
 */

import { crc32 } from "node:zlib";
import type { Position, PositionSource, Revision } from "@engenho/sdk";
import type { DurableTree } from "./durable-tree.ts";
import { latestTime, storableTime } from "./file-operations.ts";
import { metaFile } from "./internal-directories.ts";

/**
 * How far ahead timestamps are reserved, in microseconds. The mtime of `_meta.json` is never
 * earlier than a used timestamp, so none is reused after a crash or after the clock is set back.
 */
const reserve = 10_000_000;

/**
 * The last part of a reservation is kept for watch positions: each write in flight may use one
 * beyond its mtime.
 */
const positionRoom = 10_000;

/**
 * How far in the future a file's mtime may be and still advance the clock, in microseconds. One day
 * covers a clock that was set back by hours. A later mtime is bogus and must not push all new
 * revisions that far ahead.
 */
const ahead = 86_400_000_000;

/**
 * Computes a file's revision.
 *
 * @param modified Its mtime in microseconds since 1970.
 * @param content Its content, or the CRC-32 of it. This distinguishes versions when a tool gives
 *   every file the same mtime, as nix, ostree and `tar --mtime` do.
 */
export function revisionOf(modified: number, content: Uint8Array | number): Revision {
  const checksum = typeof content === "number" ? content : crc32(content);
  return `${modified.toString(36)}.${checksum.toString(36)}` as Revision;
}

/** Extracts the mtime from a revision. */
export function timeOf(revision: Revision): number {
  return Number.parseInt(revision, 36);
}

/** Issues strictly increasing timestamps for a store, also across restarts. */
export class RevisionClock {
  readonly #tree: DurableTree;
  #last = 0;
  #reserved = 0;
  #position = 0;
  #reserving: Promise<void> | undefined;

  /**
   * A resource's position is its mtime. Writes can finish out of order, so an event's position may
   * be higher.
   */
  readonly positions: PositionSource = {
    of: (revision) => {
      const time = timeOf(revision);
      // A file that another program dated far in the future, or before 1970, sorts first.
      return BigInt(time < 1 || time > this.#last ? 1 : time);
    },
    next: () => {
      const secured = Math.min(this.#last, this.#reserved - positionRoom);
      this.#position = Math.max(this.#position + 1, secured);
      this.#last = Math.max(this.#last, this.#position);
      return BigInt(this.#position);
    },
  };

  constructor(tree: DurableTree) {
    this.#tree = tree;
  }

  /** Advances the clock past a previous process's reservation. */
  reserved(until: number): void {
    if (until <= latestTime) this.#last = Math.max(this.#last, until);
  }

  /** Advances the clock past a file's mtime, unless that is implausibly far in the future. */
  passed(modified: number): void {
    if (modified <= Date.now() * 1000 + ahead) this.reserved(modified);
  }

  /** The position of a store that was just loaded. */
  loaded(): Position {
    this.#position ||= Math.max(this.#last, 1);
    return BigInt(this.#position);
  }

  /** Returns an unused timestamp in microseconds since 1970. */
  next(): number {
    this.#last = storableTime(Math.max(this.#last + 1, Date.now() * 1000));
    return this.#last;
  }

  /**
   * Whether the durable reservation covers this timestamp with at least half of the reserve to
   * spare.
   */
  isReserved(timestamp: number): boolean {
    return timestamp <= this.#reserved - reserve / 2;
  }

  /**
   * Resolves when the durable reservation covers this timestamp, so that no later process can reuse
   * it.
   */
  async ensureReserved(timestamp: number): Promise<void> {
    while (timestamp > this.#reserved - positionRoom) await this.#reserve(timestamp);
    // Renew early, because a busy thread pool can delay it for seconds. On failure, the write that
    // needs it retries.
    if (!this.isReserved(timestamp)) this.#reserve(timestamp).catch(() => undefined);
  }

  /** Releases the unused part of the reservation. Never throws, because keeping it is harmless. */
  async close(): Promise<void> {
    await this.#reserving?.catch(() => undefined);
    if (this.#reserved === 0) return;
    const unused = storableTime(this.#last + 1);
    await this.#tree.setModified(metaFile, unused, { syncs: false }).catch(() => undefined);
  }

  /** Extends the reservation, or joins an extension in flight, which may not reach `timestamp`. */
  #reserve(timestamp: number): Promise<void> {
    const until = storableTime(Math.max(timestamp, this.#last) + reserve);
    this.#reserving ??= this.#reserveUntil(until).finally(() => (this.#reserving = undefined));
    return this.#reserving;
  }

  async #reserveUntil(until: number): Promise<void> {
    await this.#tree.setModified(metaFile, until, { syncs: true });
    this.#reserved = until;
  }
}
