/** Follows the log in the object store. */

import type { StoreChange } from "../../backend/index.ts";
import { BackendError } from "../../contract/index.ts";
import { gapError } from "./gaps.ts";
import {
  type CheckpointKey,
  commitKey,
  formatKey,
  type Listing,
  type WaitingKey,
} from "../layout/keys.ts";
import { LogState } from "./log-state.ts";
import { PendingCommit } from "./pending-commit.ts";
import { readRecord, type StoredRecord } from "../layout/records.ts";
import type { Requests } from "../client/requests.ts";
import { idOfStray } from "./strays.ts";
import { listFrom, Verifier } from "./verifier.ts";

/** Learns of every change to a replica's state. */
export interface ReplicaObserver {
  applied(commit: StoredRecord, changes: readonly StoreChange[]): void;
  /** The state has jumped forward to a checkpoint. */
  skipped(): void;
  /** The log no longer contains the state, as after a restore of the bucket from a backup. */
  rolledBack(): void;
  /** A list has covered the whole log, as the first one does. */
  listedAll(listing: Listing): void;
}

/** Consecutive commits that have been read, and that no list has confirmed yet. */
interface Fetched {
  readonly commits: readonly StoredRecord[];
  /** Why the commit after them could not be read. */
  readonly damage?: BackendError | undefined;
  /** The list before they were read. */
  readonly listing?: Listing;
}

const nothing: Fetched = { commits: [] };

const commitsPerRound = 256;
const parallelReads = 16;

/** How often one catch-up starts again from a checkpoint before it gives up. */
const maxRestarts = 16;

/** A lossy network may never allow a read of the whole log without a failure. */
const maxReadsOfDamage = 3;

/**
 * A clean-up frees the numbers of old commits, and a writer that was paused can then create one of
 * them again. So a commit counts only if a list, made after the commit was read or written, shows
 * no checkpoint that allows its removal. A clean-up creates its checkpoint before it removes
 * anything, and only a newer checkpoint replaces it, so that list cannot miss it.
 *
 * The state is also verified before a commit is applied on top of it, because the server may have
 * lost it.
 */
export class Replica {
  state: LogState = new LogState();
  /** The writers that were waiting for their turn at the last list. */
  waiting: readonly WaitingKey[] = [];
  /** Whether the last catch-up failed. The state may then be far behind, or stand before a hole. */
  hasFailed = false;
  /** The position of the last stray commit that the state has passed. */
  lastStray: number | undefined;
  readonly pending: PendingCommit;
  readonly verifier: Verifier;
  readonly #requests: Requests;
  readonly #observer: ReplicaObserver | undefined;
  /** Whether no reader has seen the state yet, so that it may skip to the newest checkpoint. */
  #isFresh = true;
  #changedAt: number;
  /** Callers share it, because a large commit can take longer to read than they wait. */
  #verifying: Promise<void> | undefined;
  #running: Promise<void> = Promise.resolve();

  constructor(requests: Requests, observer?: ReplicaObserver) {
    this.pending = new PendingCommit(requests);
    this.verifier = new Verifier(requests, this);
    this.#requests = requests;
    this.#observer = observer;
    this.#changedAt = requests.now();
  }

  /** The time since the state last changed, in milliseconds. */
  get quietMs(): number {
    return this.#requests.now() - this.#changedAt;
  }

  /** Like `catchUp`, but also verifies the state after a failure, and now and then without one. */
  async refresh(): Promise<void> {
    if (this.hasFailed || (this.verifier.isDue && this.#verifying === undefined)) {
      this.#verifying ??= this.verify().finally(() => (this.#verifying = undefined));
      await this.#verifying;
    }
    await this.catchUp();
  }

  /**
   * Starts again if another commit has the state's position. A list cannot show that the store was
   * replaced by one of the same length.
   */
  async verify(): Promise<void> {
    const { state } = this;
    if (await this.verifier.isStored(this.#requests)) return;
    await this.#alone(async () => {
      if (this.state === state) {
        await this.pending.withdraw({ isStray: true });
        this.#startAgain();
      }
      await this.#follow(undefined);
    });
  }

  /** Resolves when the state includes every commit that existed before this call. */
  catchUp(): Promise<void> {
    return this.#alone(() => this.#follow(undefined));
  }

  /**
   * Like `catchUp`, for a commit that this handle has just created. It is read only if the epoch in
   * which it was sent has ended, because another server may have another commit in its place.
   */
  confirm(created: StoredRecord, sentIn: number | undefined): Promise<void> {
    return this.#alone(async () => {
      const known = sentIn === this.#requests.epoch ? created : undefined;
      if (this.hasFailed || this.state.position < created.position) await this.#follow(known);
    });
  }

  #alone(task: () => Promise<void>): Promise<void> {
    const result = this.#running.then(task);
    this.#running = result.then(
      () => void (this.hasFailed = false),
      () => void (this.hasFailed = true),
    );
    return result;
  }

  /** Answers from both sides of a failover can look like damage, so that is read again. */
  async #follow(created: StoredRecord | undefined): Promise<void> {
    for (let reads = 1; ; reads++) {
      const { epoch } = this.#requests;
      try {
        return await this.#readLog(reads === 1 ? created : undefined);
      } catch (error) {
        const isCertain = epoch === this.#requests.epoch || reads === maxReadsOfDamage;
        if (isCertain || !BackendError.is(error, "corrupt")) throw error;
      }
    }
  }

  async #readLog(created: StoredRecord | undefined): Promise<void> {
    let fetched: Fetched =
      created?.position === this.state.position + 1 ? { commits: [created] } : nothing;
    let target: number | undefined;
    let unreadable: string | undefined;
    let restarts = 0;
    const startAgain = (): void => {
      this.#startAgain();
      [fetched, target] = [nothing, undefined];
      restarts++;
    };
    while (restarts < maxRestarts) {
      const [first] = fetched.commits;
      // A fresh state has only just been read.
      const isSure = !first || (this.#isFresh && first.history.at(-1) === this.state.id);
      const [listing, isStored] = await Promise.all([
        listFrom(this.#requests, this.state.position),
        isSure || this.verifier.isStored(this.#requests),
      ]);
      // The server has lost it, or `create` has hidden an error.
      if (created && first === created && !listing.reaches(created.position)) fetched = nothing;
      const isRolledBack = !listing.reaches(this.state.position) || !isStored;
      const wasInGap =
        (isRolledBack ||
          this.pending.isDeadEnd(this.state, fetched.commits, fetched.damage !== undefined)) &&
        (await this.pending.withdraw({ isStray: isRolledBack }));
      this.#takeNoteOf(listing);
      const checkpoint = this.#neededCheckpoint(listing, fetched);
      if (isRolledBack || wasInGap) {
        startAgain();
        continue;
      }
      if (!checkpoint && this.#apply(fetched.commits) && fetched.damage !== undefined) {
        const damage = this.#lastingDamage(fetched, listing);
        if (damage !== undefined && !(await this.pending.withdrawStray(listing.last))) throw damage;
        target = undefined;
        restarts++;
      }
      target ??= listing.last;
      if (checkpoint !== undefined) {
        restarts++;
        fetched = nothing;
        // A newer checkpoint may have replaced it since the list. Only a second failure is damage.
        if (!(await this.#skipTo(checkpoint, checkpoint.key === unreadable))) {
          unreadable = checkpoint.key;
          continue;
        }
      }
      if (this.state.position < target) {
        fetched = { ...(await this.#fetch(target)), listing };
      } else if (await this.verifier.hasOutlastedFailures()) {
        this.#isFresh = false;
        this.pending.settle(this.state.position);
        return;
      } else {
        startAgain();
      }
    }
    throw new BackendError("unavailable", "the log is cleaned up faster than it can be read");
  }

  /** Returns undefined if the log has changed since the next commit could not be read. */
  #lastingDamage(fetched: Fetched, listing: Listing): BackendError | undefined {
    const next = this.state.position + 1;
    if (listing.reaches(next)) return fetched.listing?.reaches(next) ? fetched.damage : undefined;
    const later = listing.commitAfter(next);
    return later === undefined ? undefined : gapError(next, later);
  }

  #takeNoteOf(listing: Listing): void {
    const { position } = this.state;
    if (!listing.hasFormat) {
      // Whatever is stored here next is another history. `refresh` would notice that too.
      if (position > 0) this.#startAgain();
      const reason = `the object ${formatKey} is not listed: the store was removed, or list returns wrong keys`;
      throw new BackendError("unavailable", reason);
    }
    if (position === 0) this.#observer?.listedAll(listing);
    this.verifier.checkpoint = listing.checkpoint;
    this.waiting = listing.waiting;
  }

  /** Returns the newest checkpoint if the state cannot, or need not, get there commit by commit. */
  #neededCheckpoint({ checkpoint, floor }: Listing, fetched: Fetched): CheckpointKey | undefined {
    const { position } = this.state;
    if (checkpoint === undefined || checkpoint.position <= position) return undefined;
    const coversDamage =
      fetched.damage !== undefined && checkpoint.position > position + fetched.commits.length;
    const isStarting = this.#isFresh && position === 0;
    return floor > position || coversDamage || isStarting ? checkpoint : undefined;
  }

  /**
   * Returns false if it stops before a commit that does not follow. Whether that one is stray
   * shows only when the commit before it has been read again.
   */
  #apply(commits: readonly StoredRecord[]): boolean {
    for (const stored of commits) {
      const follows = stored.history.at(-1) === this.state.id;
      if (!follows && stored !== commits[0]) return false;
      const commit = follows ? stored : this.#inPlaceOfStray(stored);
      if (!follows) this.pending.noteStray(stored);
      if (!follows) this.lastStray = commit.position;
      // The commit before it has been put back.
      else if (this.lastStray === commit.position) this.lastStray = undefined;
      const changes = this.state.apply(commit);
      this.#changedAt = this.#requests.now();
      this.#observer?.applied(commit, changes);
    }
    return true;
  }

  /** @throws BackendError `corrupt` if it follows a stray one, which was thus acknowledged. */
  #inPlaceOfStray(stray: StoredRecord): StoredRecord {
    const { position, id } = this.state;
    if (idOfStray(this.state.idAt(position - 1), stray.history.at(-1) ?? "") !== id)
      return { ...stray, id: idOfStray(id, stray.id), changes: [] };
    const key = commitKey(position);
    const advice = `put back the right ${commitKey(position - 1)}, or to give up their writes, move ${key} and all later commits out of the store`;
    // The state lacks the stray commit's writes. After the repair, `refresh` would notice that too.
    this.#startAgain();
    throw new BackendError(
      "corrupt",
      `the object ${key} does not follow from the commit before it: ${advice}`,
    );
  }

  /** Returns false if the checkpoint cannot be read, unless this is the last try. */
  async #skipTo({ key, position }: CheckpointKey, isLastTry: boolean): Promise<boolean> {
    const checkpoint = await this.#read(key, position);
    if (BackendError.is(checkpoint)) {
      if (isLastTry) throw checkpoint;
      return false;
    }
    this.state = LogState.of(checkpoint);
    this.#changedAt = this.#requests.now();
    this.#observer?.skipped();
    return true;
  }

  #startAgain(): void {
    this.state = new LogState();
    this.#isFresh = true;
    this.verifier.noteRollback();
    this.#observer?.rolledBack();
  }

  /** Reads by number, so that a commit that is missing from the list is noticed. */
  async #fetch(target: number): Promise<Fetched> {
    const first = this.state.position + 1;
    const count = Math.min(target - first + 1, commitsPerRound);
    const results = await this.#requests.inParallel(count, parallelReads, (index) =>
      this.#read(commitKey(first + index), first + index),
    );
    const commits: StoredRecord[] = [];
    for (const result of results) {
      if (BackendError.is(result)) return { commits, damage: result };
      commits.push(result);
    }
    return { commits };
  }

  /** Returns a `corrupt` error instead of throwing it, because the next list may explain it. */
  async #read(key: string, position: number): Promise<StoredRecord | BackendError> {
    try {
      return await readRecord(this.#requests, key, position);
    } catch (error) {
      if (BackendError.is(error, "corrupt")) return error;
      throw error;
    }
  }
}
