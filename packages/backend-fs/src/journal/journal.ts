/**
 * The write-ahead journal: acknowledges changes after one append, and writes their files in the
 * background.
 */

import { posix } from "node:path";
import { BackendError } from "@engenho/sdk";
import type { Append } from "../commit/append-records.ts";
import type { Change, CommitResult } from "../commit/commit-batch.ts";
import { type CommitStatistics, GroupCommit } from "../commit/group-commit.ts";
import type { DurableTree } from "../durable-tree.ts";
import { journalDirectory } from "../internal-directories.ts";
import { AppendOrder } from "./append-order.ts";
import { beginSegment, encodeAppend, type JournalRecord, recordOf } from "./journal-record.ts";
import { JournalSegments, type Segment } from "./journal-segments.ts";
import { writeFiles } from "./write-files.ts";

/**
 * The backlog in bytes at which files are written without waiting for a pause, and at which writers
 * are blocked.
 */
const backlogToWrite = 32 * 1024 * 1024;
const backlogToWait = 64 * 1024 * 1024;
/**
 * The size at which a segment is sealed. Rewriting one file builds no backlog, but a replay reads
 * each segment whole.
 */
const largeSegment = 64 * 1024 * 1024;
/**
 * The maximum total size of all segments. One unwritable file retains its segment and all later
 * ones.
 */
const maxJournalBytes = 256 * 1024 * 1024;
/** Two appends in flight: one is written while the next is prepared. */
const maxAppendsInFlight = 2;
/**
 * Files are written once writers pause for `pauseMs`, or once the oldest pending change is
 * `behindMs` old. A flush takes five fsyncs or more, so after a shorter pause an occasional writer
 * would pay them for each write.
 */
const pauseMs = 1_000;
const behindMs = 5_000;
/** The delay before retrying files that could not be written. */
const retryMs = 1_000;

/** The journal's backlog. */
export interface JournalStatistics {
  /** The number of files not yet written. */
  readonly pending: number;
  /** The size of their pending records in bytes. */
  readonly pendingBytes: number;
  /** Why files currently cannot be written, or null. */
  readonly problem: string | null;
}

/**
 * The journal of one open store. Acknowledged changes are durable; their files are current after
 * {@link drain}.
 */
export class Journal {
  readonly #tree: DurableTree;
  readonly #commits: GroupCommit;
  readonly #segments = new JournalSegments();
  readonly #order = new AppendOrder();
  #number = 0;
  /** The path of a segment whose header may not have been written. */
  #unfinished: string | undefined;
  #problem: Error | undefined;
  /** The record size of the changes that failed in the last flush. */
  #stuckBytes = 0;
  #writing: Promise<void> | undefined;
  #progress = Promise.withResolvers<void>();
  #timer: NodeJS.Timeout | undefined;
  #lastAppend = 0;
  #oldest = 0;
  /** The number of callers that wait for the files. */
  #draining = 0;
  #isClosed = false;

  constructor(tree: DurableTree) {
    this.#tree = tree;
    this.#commits = new GroupCommit((changes) => this.#append(changes), maxAppendsInFlight);
  }

  /** Counts of acknowledged changes and of appends. */
  get commits(): Omit<CommitStatistics, "syncs"> {
    const { batches, changes, largestBatch } = this.#commits.statistics;
    return { batches, changes, largestBatch };
  }

  get statistics(): JournalStatistics {
    const problem = this.#problem?.message ?? null;
    const { pending, pendingBytes } = this.#segments;
    return { pending, pendingBytes, problem };
  }

  /** Whether the file's newest change is still to be written. */
  isPending(path: string): boolean {
    return this.#segments.isPending(path);
  }

  /**
   * Resolves when the change is durable. Two changes to one file must not be in flight together.
   */
  async commit(change: Change): Promise<void> {
    try {
      if (this.#isBacklogFull) await this.#waitForFiles();
      await this.#commits.add(change);
    } catch (error) {
      if (!this.#canBypass(change, error)) throw error;
      await this.#tree.commit(change);
    }
  }

  /**
   * Resolves when every change acknowledged before the call is in its file and removed from the
   * journal.
   */
  async drain(): Promise<void> {
    this.#draining++;
    await this.#writing?.catch(() => undefined);
    await this.#write();
    this.#draining--;
    this.#assertProgress();
  }

  /**
   * Flushes and removes the journal. Changes that cannot be written stay in it for the next open.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    try {
      await this.drain();
      await this.#tree.removeDirectory(journalDirectory);
    } catch {
      return;
    }
  }

  get #isBacklogFull(): boolean {
    const { pendingBytes, bytes } = this.#segments;
    return pendingBytes > backlogToWait || bytes > maxJournalBytes;
  }

  /**
   * Applies backpressure while the backlog is too large. Throws if the cause is files that cannot
   * be written.
   */
  async #waitForFiles(): Promise<void> {
    const segments = this.#segments;
    while (this.#isBacklogFull) {
      // One unwritable file does not fail other writers until the backlog or the journal reaches
      // its limit.
      if (this.#stuckBytes > backlogToWrite || segments.bytes > maxJournalBytes)
        this.#assertProgress();
      // Flush now: the timer is unreferenced, so the process could exit while this caller waits.
      void this.#write();
      await this.#progress.promise;
    }
  }

  /**
   * Whether a delete may bypass a full journal in order to free space. It may not if a replay would
   * undo it.
   */
  #canBypass({ put, removes }: Change, error: unknown): boolean {
    const isFull = BackendError.is(error, "no_space") && error.outcome === "none";
    return isFull && put === undefined && !removes.some((path) => this.#segments.has(path));
  }

  /**
   * Throws while files cannot be written. The outcome is `none`, because the caller has not changed
   * anything yet.
   */
  #assertProgress(): void {
    this.#tree.assertNotFailed();
    const problem = this.#problem;
    if (problem === undefined) return;
    const { code, reason } = BackendError.from(problem);
    const what = `cannot flush the journal to the resource files: ${reason}`;
    throw new BackendError(code, what, { outcome: "none", cause: problem });
  }

  async #append(changes: readonly Change[]): Promise<CommitResult> {
    const sent = await this.#order.follow(() => this.#appendPipelined(changes));
    return sent ?? this.#order.alone(() => this.#appendExclusive(changes));
  }

  /**
   * Returns undefined, having appended nothing, if a new segment is needed or a change is blocked.
   */
  async #appendPipelined(changes: readonly Change[]): Promise<CommitResult | undefined> {
    const { current } = this.#segments;
    if (current === undefined || current.end > largeSegment) return undefined;
    const append = appendTo(current, changes);
    const result = await this.#tree.appendPipelined(append);
    return result && this.#recordAppended(changes, append.records, result);
  }

  async #appendExclusive(changes: readonly Change[]): Promise<CommitResult> {
    const segments = this.#segments;
    if (segments.current !== undefined && segments.current.length > largeSegment) segments.end();
    const segment = segments.current ?? segments.begin(await this.#createSegment());
    const append = appendTo(segment, changes);
    return this.#recordAppended(changes, append.records, await this.#tree.appendExclusive(append));
  }

  #recordAppended(
    changes: readonly Change[],
    records: readonly JournalRecord[],
    result: CommitResult,
  ): CommitResult {
    const segments = this.#segments;
    if (segments.pending === 0) this.#oldest = performance.now();
    for (const [index, change] of changes.entries()) {
      if (result.errors[index] === undefined) segments.note(change, records[index]?.size ?? 0);
    }
    this.#lastAppend = performance.now();
    const isDue = segments.pendingBytes > backlogToWrite && this.#problem === undefined;
    if (isDue && !this.#isClosed) void this.#write();
    else this.#writeSoon(pauseMs);
    return result;
  }

  async #createSegment(): Promise<Segment> {
    // A replay takes a segment without a header for corruption, unless it is the last.
    if (this.#unfinished !== undefined) await this.#tree.removeFiles([this.#unfinished]);
    const path = `${journalDirectory}/${++this.#number}`;
    const { mark, header } = beginSegment();
    await this.#tree.makeParents([path]);
    this.#unfinished = path;
    await this.#tree.createFiles([{ path, bytes: header }]);
    this.#unfinished = undefined;
    await this.#tree.syncDirectories([posix.dirname(path)]);
    return { path, mark, length: header.length, end: header.length };
  }

  #writeSoon(ms: number): void {
    if (this.#timer !== undefined || this.#writing !== undefined || this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const now = performance.now();
      const hasPaused = now - this.#lastAppend >= pauseMs;
      const isDue = now - this.#oldest > behindMs || this.#segments.pendingBytes > backlogToWrite;
      if (hasPaused || isDue) void this.#write();
      else this.#writeSoon(this.#lastAppend + pauseMs - now);
    }, ms);
    this.#timer.unref();
  }

  /**
   * Writes the files of all pending changes. Never rejects: it records a failure and retries later.
   */
  #write(): Promise<void> {
    return (this.#writing ??= this.#writeAll().finally(() => {
      this.#writing = undefined;
      this.#advanced(); // wake blocked writers so that they check the backlog again
      const { pending, pendingBytes } = this.#segments;
      if (this.#problem !== undefined) this.#writeSoon(retryMs);
      else if (pending > 0) this.#writeSoon(pendingBytes > backlogToWrite ? 0 : pauseMs);
    }));
  }

  async #writeAll(): Promise<void> {
    try {
      await this.#writePending();
      this.#problem = undefined;
    } catch (error) {
      this.#problem = error as Error;
    }
  }

  async #writePending(): Promise<void> {
    const segments = this.#segments;
    const hadFull = segments.hasFull;
    // Seal the current segment so that it can be removed after this flush. If a sealed one is
    // stuck, do not add more.
    if (!hadFull) await this.#order.alone(async () => segments.end());
    const onWritten = (change: Change): void => {
      segments.written(change);
      this.#advanced();
    };
    const isUrgent = (): boolean =>
      this.#draining > 0 || this.#isBacklogFull || segments.pendingBytes > backlogToWrite;
    const failed = await writeFiles(this.#tree, segments.changes(), onWritten, isUrgent);
    this.#stuckBytes = segments.bytesOf(failed.map(({ change }) => change));
    for (let spent = segments.spent; spent !== undefined; spent = segments.spent) {
      await this.#tree.removeFiles([spent.path]);
      segments.dropOldest();
    }
    for (const { error } of failed) throw error;
    if (hadFull) await this.#writePending();
  }

  #advanced(): void {
    this.#progress.resolve();
    this.#progress = Promise.withResolvers<void>();
  }
}

function appendTo(segment: Segment, changes: readonly Change[]): Append<JournalRecord> {
  return {
    file: segment,
    records: changes.map(recordOf),
    paths: changes.map(({ put }) => (put === undefined ? [] : [put.path])),
    encode: (records, at) => encodeAppend(records, segment.mark, at),
  };
}
