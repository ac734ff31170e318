/** Writes checkpoints, and removes the objects that they cover. */

import { BackendError } from "../contract/index.ts";
import { checkpointKey, Listing } from "./keys.ts";
import type { LogState } from "./log-state.ts";
import { prepareRecord, type StoredRecord } from "./records.ts";
import type { Requests } from "./requests.ts";

/** One more request costs about as much time as this many bytes. */
const requestBytes = 64 * 1024;

/** A small store gets a checkpoint after 256 small commits. */
const leastLogBytes = 256 * requestBytes;

/**
 * Only the writer of every 32nd commit considers a checkpoint, so that handles seldom both write
 * one.
 */
const commitsPerCheck = 32;

/** Creates a checkpoint, which allows the removal of the commits up to `floor`. */
export async function writeCheckpoint(
  requests: Requests,
  checkpoint: StoredRecord,
  floor: number,
): Promise<string> {
  const key = checkpointKey(checkpoint.position, floor);
  await requests.create(key, await prepareRecord(requests, key, checkpoint));
  return key;
}

/**
 * Writes a checkpoint when the commits since the last one cost as much to read as the whole store.
 * That bounds both the time to open a store and the bytes written for each write.
 */
export class Checkpoints {
  /** Why the last checkpoint or clean-up failed. The log then grows, but nothing is lost. */
  lastError: string | null = null;
  readonly #requests: Requests;
  /** The position of the newest checkpoint that this handle knows. */
  #position = 0;
  /** The cost of reading the commits after it, in bytes. */
  #logBytes = 0;
  #running: Promise<void> | undefined;

  constructor(requests: Requests) {
    this.#requests = requests;
  }

  /** Counts a commit of any handle. */
  count({ changes }: StoredRecord): void {
    this.#logBytes += changes.reduce((sum, one) => sum + (one.envelope?.length ?? 0), requestBytes);
  }

  /** The state has been read from a checkpoint, or is empty. */
  startAt(position: number): void {
    this.#position = position;
    this.#logBytes = 0;
  }

  /** Starts a checkpoint in the background, if one is due after this handle's commit. */
  consider(committed: number, state: LogState): void {
    if (committed % commitsPerCheck !== 0 || this.#running !== undefined) return;
    const dueAtBytes = Math.max(state.bytes, leastLogBytes);
    if (this.#logBytes < dueAtBytes) return;
    this.#running = this.#write(state.toCheckpoint(), dueAtBytes)
      .then(
        () => null,
        (error: unknown) => BackendError.from(error).message,
      )
      .then((lastError) => {
        this.lastError = lastError;
        this.#running = undefined;
      });
  }

  /** Resolves when no checkpoint is being written. Never rejects. */
  async idle(): Promise<void> {
    await this.#running;
  }

  async #write(checkpoint: StoredRecord, dueAtBytes: number): Promise<void> {
    const counted = this.#logBytes;
    const listing = new Listing(await this.#requests.list(""));
    const previous = listing.checkpoint?.position ?? 0;
    const commitsSince = checkpoint.position - previous;
    if (previous > this.#position && commitsSince * requestBytes < dueAtBytes) {
      // Another handle has written one meanwhile.
      this.#position = previous;
      this.#logBytes = Math.max(commitsSince, 0) * requestBytes;
      return;
    }
    if (commitsSince <= 0 || !listing.reaches(checkpoint.position)) return;
    // The commits since the previous checkpoint stay, for handles that are a little behind.
    await writeCheckpoint(this.#requests, checkpoint, previous);
    this.#position = checkpoint.position;
    this.#logBytes = Math.max(this.#logBytes - counted, 0);
    await this.#requests.remove(listing.coveredBy(previous));
  }
}
