/** Writes checkpoints, and removes the objects that they cover. */

import { BackendError } from "../../contract/index.ts";
import { HistoryGuard, missingAfterCreate, type Reader } from "../client/history-guard.ts";
import { type CheckpointKey, checkpointKey, Listing, prefixOf } from "../layout/keys.ts";
import { LogCost } from "./log-cost.ts";
import { LogState } from "../replica/log-state.ts";
import { createRecord, notStored, removeParts, type StoredRecord } from "../layout/records.ts";
import type { Replica } from "../replica/replica.ts";
import type { Requests } from "../client/requests.ts";

/**
 * Unless the log is large, only the writer of every 16th commit considers a checkpoint, so that
 * handles seldom both write one.
 */
const commitsPerCheck = 16;

/** Unless the log is large, at least this many commits stay, for handles that are behind. */
const keptCommits = 256;

/** Superseded checkpoints are removed this many at a time, to save requests. */
const supersededPerRemove = 4;

/** How often to check whether another handle has made up for a failed clean-up. */
const recheckMs = 300_000;

const consequence = "the store keeps growing, and deleted data stays in it";

/** Creates a checkpoint, which allows the removal of the commits up to `floor`. */
export async function writeCheckpoint(
  requests: Requests,
  checkpoint: StoredRecord,
  floor: number,
  guard?: HistoryGuard,
): Promise<void> {
  const key = checkpointKey(checkpoint.position, floor);
  let failure: unknown;
  try {
    if (await createRecord(requests, key, checkpoint, guard)) return;
    await removeParts(requests, key, checkpoint);
  } catch (error) {
    if (guard?.hasRefused !== true) throw error;
    failure = error;
  }
  // Another handle's checkpoint is as good. Its clean-up may have removed this one's parts.
  // If there is none, the guard of the removal would refuse too, but name the wrong cause.
  if (!(await hasCheckpoint(requests, checkpoint.position, floor))) throw failure ?? notStored(key);
}

/** Whether the server has a checkpoint with at least this position and floor. */
async function hasCheckpoint(reader: Reader, position: number, floor: number): Promise<boolean> {
  const isListed = (keys: readonly string[]): boolean => {
    const listing = new Listing(keys);
    return listing.checkpoint !== undefined && listing.floor >= floor;
  };
  return isListed(await reader.list(prefixOf(position), isListed));
}

/** Runs one clean-up at a time. If one fails, the log grows, but nothing is lost. */
export class Checkpoints {
  readonly #requests: Requests;
  readonly #replica: Replica;
  #cost = new LogCost(new LogState());
  #lastError: string | null = null;
  /** How many clean-ups of any handle had left their objects behind at the last whole list. */
  #unfinished = 0;
  #surveyedAt = 0;
  /** The position of this handle's last checkpoint, whether or not it was written. */
  #attempted = 0;
  #rollbacks = 0;
  #running: Promise<void> | undefined;
  /** A commit that was made during the running clean-up, and may need another. */
  #deferred: (() => void) | undefined;

  constructor(requests: Requests, replica: Replica) {
    this.#replica = replica;
    this.#requests = requests;
  }

  /** Counts a commit of any handle. */
  count(commit: StoredRecord, state: LogState): void {
    this.#cost.count(commit, state);
  }

  /** The state has been read from a checkpoint, or is empty. */
  startAt(state: LogState): void {
    this.#cost = new LogCost(state);
    this.#deferred = undefined;
  }

  /** A failed clean-up of a lost history says nothing about the one that has replaced it. */
  noteRollback(): void {
    this.#lastError = null;
    this.#attempted = 0;
    this.#rollbacks++;
  }

  /** Takes note of a list of all objects. */
  survey(listing: Listing): void {
    this.#unfinished = listing.unfinishedCleanUps();
    this.#surveyedAt = this.#requests.now();
    const hasNewer = (listing.checkpoint?.position ?? 0) > this.#attempted;
    if (hasNewer && this.#unfinished === 0) this.#lastError = null;
  }

  /** Lists all objects again in the background, if the diagnostics may be out of date. */
  recheck(): void {
    if (this.#lastError === null && this.#unfinished === 0) return;
    if (this.#running !== undefined || this.#requests.now() - this.#surveyedAt < recheckMs) return;
    this.#surveyedAt = this.#requests.now();
    // The poll reports an outage.
    this.#listAll().then(
      (listing) => this.survey(listing),
      () => {},
    );
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    const checkpointError = this.#lastError;
    if (checkpointError !== null)
      return {
        checkpointError,
        problems: [`the clean-up failed, so ${consequence}: ${checkpointError}`],
      };
    const advice = "check that writers may delete objects";
    if (this.#unfinished > 1)
      return {
        checkpointError,
        problems: [`clean-ups remove nothing, so ${consequence}: ${advice}`],
      };
    // A single one may still be running.
    if (this.#unfinished === 1)
      return {
        checkpointError,
        warnings: [`the last clean-up has not finished; if that lasts, ${advice}`],
      };
    return { checkpointError };
  }

  /** Starts a checkpoint in the background, if one is due after this handle's commit. */
  consider(committed: number): void {
    const isUrgent = this.#cost.hasManyBytes && this.#lastError === null;
    // While nothing can be removed, each checkpoint makes the store grow.
    const interval = this.#lastError === null ? commitsPerCheck : keptCommits;
    if (!isUrgent && !(committed % interval === 0 && this.#isDue)) return;
    if (this.#running !== undefined) this.#deferred = () => this.consider(committed);
    else void this.#run(this.#shorten());
  }

  /** Removes what the commits up to `floor` have deleted or replaced. */
  async purge(floor: number): Promise<void> {
    while (this.#running !== undefined) await this.#running;
    await this.#run(this.#purge(floor));
  }

  /** Resolves when no checkpoint is being written. Never rejects. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  get #isDue(): boolean {
    return this.#cost.hasManyBytes || this.#cost.hasManyCommits;
  }

  /** Returns the task, whose failure the caller may ignore. */
  #run(task: Promise<void>): Promise<void> {
    const rollbacks = this.#rollbacks;
    const end = (error: string | null): void => {
      const deferred = this.#deferred;
      if (rollbacks === this.#rollbacks) this.#lastError = error;
      this.#running = undefined;
      this.#deferred = undefined;
      deferred?.();
    };
    this.#running = task.then(
      () => end(null),
      (error: unknown) => end(BackendError.from(error).message),
    );
    return task;
  }

  async #listAll(): Promise<Listing> {
    const cost = this.#cost;
    const listing = new Listing(await this.#requests.list(""));
    cost.noteCheckpoint(listing.checkpoint?.position ?? 0);
    return listing;
  }

  async #shorten(): Promise<void> {
    const checkpoint = this.#replica.state.toCheckpoint();
    const guard = this.#replica.verifier.guard();
    const listing = await this.#listAll();
    const previous = listing.checkpoint?.position ?? 0;
    // Another handle has written one meanwhile.
    if (!this.#isDue || previous >= checkpoint.position) return this.survey(listing);
    if (!listing.reaches(checkpoint.position)) return;
    // Commits are removed seldom and many at once, however often a checkpoint is written.
    const lagging = Math.min(previous, checkpoint.position - keptCommits);
    const kept = lagging >= listing.floor + keptCommits ? lagging : listing.floor;
    const floor = this.#cost.hasManyBytes ? previous : kept;
    await this.#write(checkpoint, floor, guard);
    // The previous checkpoint stays, because a handle may be about to read it.
    const superseded = listing.checkpointKeys.slice(0, -1);
    await this.#removeCovered(
      listing,
      { position: checkpoint.position, floor },
      superseded.length < supersededPerRemove ? [] : superseded,
    );
  }

  async #purge(upTo: number): Promise<void> {
    await this.#replica.verify();
    await this.#replica.catchUp();
    const checkpoint = this.#replica.state.toCheckpoint();
    const guard = this.#replica.verifier.guard();
    const floor = Math.min(upTo, checkpoint.position);
    const listing = await this.#listAll();
    if (!listing.reaches(checkpoint.position)) return;
    if (listing.floor < floor) await this.#write(checkpoint, floor, guard);
    const highest = Math.max(listing.floor, floor);
    await this.#removeCovered(listing, { position: highest, floor: highest });
  }

  async #write(checkpoint: StoredRecord, floor: number, guard: HistoryGuard): Promise<void> {
    // A rollback meanwhile replaces the cost, and this position means nothing to the new one.
    const cost = this.#cost;
    this.#attempted = checkpoint.position;
    await writeCheckpoint(this.#requests, checkpoint, floor, guard);
    cost.noteCheckpoint(checkpoint.position);
  }

  /** Removes objects only while a checkpoint with at least this position and floor is listed. */
  async #removeCovered(
    listing: Listing,
    { position, floor }: Omit<CheckpointKey, "key">,
    superseded: readonly string[] = [],
  ): Promise<void> {
    const keys = [...listing.coveredBy(floor), ...superseded, ...listing.expiredRequests];
    const guard = new HistoryGuard(async (reader) => {
      if (position === 0 || (await hasCheckpoint(reader, position, floor))) return undefined;
      return missingAfterCreate("the last checkpoint");
    });
    await this.#requests.remove([...new Set(keys)], guard);
    this.#unfinished = 0;
  }
}
