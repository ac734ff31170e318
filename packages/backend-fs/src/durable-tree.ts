/** Durable modifications of the files below a root. Nothing outside the root is ever touched. */

import { posix } from "node:path";
import { BackendError, type StoreFailedError } from "@engenho/sdk";
import {
  type BatchResult,
  type Change,
  commitBatch,
  type CommitResult,
} from "./commit/commit-batch.ts";
import { type Append, appendExclusive, appendPipelined } from "./commit/append-records.ts";
import { type CommitStatistics, GroupCommit } from "./commit/group-commit.ts";
import {
  absolute,
  hasDirectory,
  hasFile,
  type Sentinel,
  checkRootReplaced,
  type Place,
} from "./commit/inside-root.ts";
import type { Job, JobResult, JobRunner, NewFile } from "./commit/job.ts";
import { DirectoryPruner } from "./commit/directory-pruner.ts";
import { FailureLatch } from "./commit/failure-latch.ts";
import { TreeError } from "./commit/tree-problem.ts";
import type { OpenFile } from "./file-operations.ts";
import { errnoOf } from "./errno.ts";
import { fsError, problemError } from "./fs-error.ts";
import { makeOwnedDirectory } from "./ownership.ts";
import { temporaryDirectory } from "./internal-directories.ts";
import type { FileContent } from "./read-regular-file.ts";
import { unpackFiles } from "./reading/file-pack.ts";
import { readError } from "./reading/read-error.ts";
import type { TreeReader } from "./reading/tree-reader.ts";
import type { Disk } from "./disk.ts";

/**
 * The number of batches in flight, each on its own thread. On two cores, six were 5 % faster on a
 * filesystem without a journal and slower on one with a journal.
 */
const maxBatchesInFlight = 4;

/** The number of files that one job creates or removes in a bulk operation. */
const filesPerJob = 64;

/**
 * The tree below a root. Paths are relative to it and use `/`. Every parent directory is checked
 * before use, so that no symbolic link leads outside the root.
 *
 * Methods throw a `BackendError` with an accurate outcome. After a failed fsync they all throw
 * `StoreFailedError`.
 */
export class DurableTree {
  readonly root: string;
  readonly pruner: DirectoryPruner = new DirectoryPruner((directory) =>
    this.#removeIfEmpty(directory),
  );
  readonly #place: Place;
  readonly #runner: JobRunner;
  /**
   * A separate runner for the journal, so that appends do not queue behind the fsyncs of resource
   * files.
   */
  readonly #appender: JobRunner;
  readonly #syncs: boolean;
  readonly #commits: GroupCommit;
  /** Directories whose entry in their parent was fsynced since the root was opened. */
  readonly #durableDirectories = new Set<string>();
  readonly #isSoleWriter: boolean;
  readonly #failureLatch = new FailureLatch();
  #temporaryFiles = 0;

  /**
   * @param root An absolute path that is not a symbolic link.
   * @param syncs Whether changes must survive a power loss.
   * @param sentinel If this file is replaced, every later write fails.
   * @param isSoleWriter Whether this store is the only writer below the root.
   */
  constructor(
    root: string,
    { operations, makeRunner, owner, modes }: Disk,
    syncs: boolean,
    sentinel?: Sentinel,
    isSoleWriter = true,
  ) {
    this.#isSoleWriter = isSoleWriter;
    this.root = root;
    this.#syncs = syncs;
    this.#place = { root, operations, sentinel, owner, modes };
    this.#runner = makeRunner({ root, syncs, sentinel, owner, modes });
    this.#appender = makeRunner({ root, syncs, sentinel, owner, modes, inOrder: true });
    this.#commits = new GroupCommit((changes) => this.#commitBatch(changes), maxBatchesInFlight);
  }

  /** Whether changes survive a power loss. */
  get syncs(): boolean {
    return this.#syncs;
  }

  get statistics(): Readonly<CommitStatistics> {
    return this.#commits.statistics;
  }

  /** The absolute path of a path below the root. */
  absolute(path: string): string {
    return absolute(this.#place, path);
  }

  /** Lists and reads files on the worker threads. */
  get reader(): TreeReader {
    return this.#runner;
  }

  /** Reads a file. Results and errors are those of `readRegularFile`. */
  async readFile(path: string, limit: number): Promise<FileContent> {
    const names = [posix.basename(path)];
    const [file] = unpackFiles(await this.#runner.read(posix.dirname(path), names, limit));
    if (file === undefined)
      throw new BackendError("internal", `the reader returned no result for ${path}`);
    if (file.problem !== undefined) throw readError(file.problem);
    return file;
  }

  /**
   * Commits a change in a batch with concurrent ones. Two changes to one file must not be in flight
   * together.
   */
  commit(change: Change): Promise<void> {
    return this.#commits.add(change);
  }

  /**
   * Commits changes to distinct files as one batch, which uses one thread. Returns an error or
   * undefined for each.
   */
  async commitTogether(changes: readonly Change[]): Promise<CommitResult["errors"]> {
    const { errors, syncs } = await this.#commitBatch(changes);
    this.#commits.statistics.syncs += syncs;
    return errors;
  }

  /**
   * Appends change records after creating their directories and checking their target paths.
   * Earlier appends may still be in flight. Returns undefined if nothing was appended; use
   * {@link appendExclusive} then.
   */
  async appendPipelined<R>(append: Append<R>): Promise<CommitResult | undefined> {
    this.assertNotFailed();
    const sent = this.pruner.using(append.paths.flat(), () =>
      appendPipelined(this.#appender, append, this.#durable()),
    );
    const result = await this.#failureLatch.guard(sent);
    return result && this.#appended(result);
  }

  /**
   * Appends the records of the changes that are not blocked, and returns an error for each of the
   * others. No other append may be in flight.
   */
  async appendExclusive<R>(append: Append<R>): Promise<CommitResult> {
    this.assertNotFailed();
    const sent = this.pruner.using(append.paths.flat(), () =>
      appendExclusive(this.#appender, append, this.#durable()),
    );
    return this.#appended(await this.#failureLatch.guard(sent));
  }

  /** Creates and fsyncs files. The caller must fsync their directories. */
  async createFiles(files: readonly NewFile[]): Promise<void> {
    this.assertNotFailed();
    let next = 0;
    const work = async (): Promise<void> => {
      while (next < files.length) {
        const items = files.slice(next, (next += filesPerJob));
        try {
          await this.#run({ phase: "create", items });
        } catch (error) {
          next = files.length;
          throw error;
        }
      }
    };
    const ends = await Promise.allSettled(Array.from({ length: this.#runner.parallel }, work));
    for (const end of ends) if (end.status === "rejected") throw end.reason;
  }

  /** Renames a file, replacing any existing one, and fsyncs both directories. */
  async moveFile(from: string, to: string): Promise<void> {
    this.assertNotFailed();
    await this.#withBackendErrors(() => hasDirectory(this.#place, posix.dirname(from)));
    await this.pruner.using([from, to], async () => {
      await this.makeParents([to]);
      const item = { moves: [{ from, to, isTemporary: false }], removes: [] };
      await this.#run({ phase: "publish", items: [item] });
    });
  }

  /** Removes files durably. A missing file is not an error. */
  async removeFiles(paths: readonly string[]): Promise<void> {
    this.assertNotFailed();
    for (let at = 0; at < paths.length; at += filesPerJob) {
      const removes = paths.slice(at, at + filesPerJob);
      await this.#run({ phase: "publish", items: [{ moves: [], removes }] });
    }
  }

  /**
   * Renames a file, or returns false if the source is missing. The caller must fsync the
   * directories.
   */
  async renameIfThere(from: string, to: string): Promise<boolean> {
    try {
      await this.#place.operations.rename(this.absolute(from), this.absolute(to));
      return true;
    } catch (error) {
      if (errnoOf(error) === "ENOENT") return false;
      throw fsError(error, `move ${this.absolute(from)} to ${this.absolute(to)}`);
    }
  }

  /** Returns `device:inode` for a path, or undefined if it does not exist. */
  identify(path: string): Promise<string | undefined> {
    const name = this.absolute(path);
    return this.#place.operations.identify(name).catch((error: unknown) => {
      throw fsError(error, `stat ${name}`);
    });
  }

  /** Sets a file's mtime, in microseconds. */
  async setModified(
    path: string,
    microseconds: number,
    { syncs }: { readonly syncs: boolean },
  ): Promise<void> {
    await this.#withFile(path, async (file) => {
      await this.#place.operations.setModified(file, microseconds).catch((error: unknown) => {
        throw fsError(error, `set the modification time of ${file.path}`);
      });
      if (syncs) await this.#sync(file);
    });
  }

  /** Fsyncs a file. The caller must fsync its directories. */
  async syncFile(path: string): Promise<void> {
    await this.hasDirectory(posix.dirname(path));
    await this.#withFile(path, (file) => this.#sync(file));
  }

  /** Fsyncs directories, if the tree is configured to sync. */
  async syncDirectories(directories: Iterable<string>): Promise<void> {
    const { operations } = this.#place;
    for (const directory of this.#syncs ? directories : []) {
      this.assertNotFailed();
      const path = this.absolute(directory);
      const opened = await operations.openDirectory(path).catch((error: unknown) => {
        throw fsError(error, `open the directory ${path}`);
      });
      try {
        await this.#sync(opened);
      } finally {
        await operations.close(opened).catch(() => undefined);
      }
    }
  }

  /**
   * Creates the parent directories of `paths` durably. Throws `conflict` if something blocks a
   * path.
   */
  async makeParents(paths: readonly string[]): Promise<void> {
    this.assertNotFailed();
    const durable = [...this.#durable()];
    const result = await this.#run({ phase: "prepare", items: [paths], durable });
    for (const directory of result.durable) this.#durableDirectories.add(directory);
  }

  /** Whether a directory exists. Throws `conflict` if it or an ancestor is not a directory. */
  hasDirectory(directory: string): Promise<boolean> {
    return this.#withBackendErrors(() => hasDirectory(this.#place, directory));
  }

  /**
   * Whether a file exists in an already checked directory. Throws `conflict` if it is not a regular
   * file.
   */
  hasFile(path: string): Promise<boolean> {
    return this.#withBackendErrors(() => hasFile(this.#place, path));
  }

  /** Replaces a directory with an empty one, or creates it. */
  async clearDirectory(directory: string): Promise<void> {
    try {
      await this.removeDirectory(directory);
      await makeOwnedDirectory(this.#place, this.absolute(directory));
    } catch (error) {
      throw fsError(error, `empty ${this.absolute(directory)}`);
    }
  }

  /** Removes a directory recursively. */
  async removeDirectory(directory: string): Promise<void> {
    if (!(await this.hasDirectory(directory))) return;
    await this.#assertSameRoot();
    try {
      await this.#place.operations.removeTree(this.absolute(directory));
    } catch (error) {
      throw fsError(error, `remove ${this.absolute(directory)}`);
    }
  }

  /** Starts the first worker thread, so that opening fails early if none can start. */
  async begin(): Promise<void> {
    try {
      await this.#runner.run([]);
    } catch (error) {
      if (BackendError.is(error)) throw error;
      const reason = `cannot start a worker thread: ${(error as Error).message}`;
      throw new BackendError("unavailable", reason, { outcome: "none", cause: error });
    }
  }

  /** Stops the worker threads without touching the tree. Never throws. */
  async abandon(): Promise<void> {
    await Promise.allSettled([this.#runner.close(), this.#appender.close()]);
  }

  /** Stops the worker threads and removes the temporary directory if it is empty. Never throws. */
  async leave(): Promise<void> {
    await this.abandon();
    await this.#place.operations
      .removeDirectory(this.absolute(temporaryDirectory))
      .catch(() => undefined);
  }

  /** Throws, with outcome `none`, if the store has failed. */
  assertNotFailed(): void {
    this.#failureLatch.assert();
  }

  /**
   * Fails the store permanently: every later change throws. Returns the error for the operation in
   * flight.
   */
  fail(message: string, cause: unknown): StoreFailedError {
    return this.#failureLatch.fail(message, cause);
  }

  /** After a move of the root, the directory at its path may belong to another handle. */
  async #assertSameRoot(): Promise<void> {
    const lost = await this.#withBackendErrors(() => checkRootReplaced(this.#place));
    if (lost !== undefined) throw this.#failureLatch.failFor(lost);
  }

  async #withFile(path: string, use: (file: OpenFile) => Promise<void>): Promise<void> {
    this.assertNotFailed();
    const { operations } = this.#place;
    const name = this.absolute(path);
    await this.#assertSameRoot();
    const file = await operations.openFile(name).catch((error: unknown) => {
      throw fsError(error, `open ${name}`);
    });
    try {
      await use(file);
    } finally {
      await operations.close(file).catch(() => undefined);
    }
  }

  async #sync(file: OpenFile): Promise<void> {
    if (!this.#syncs) return;
    this.#commits.statistics.syncs++;
    try {
      await this.#place.operations.sync(file);
    } catch (error) {
      throw this.#failureLatch.failSync(file.path, error);
    }
  }

  async #commitBatch(changes: readonly Change[]): Promise<CommitResult> {
    this.assertNotFailed();
    const temporary = (): string => `${temporaryDirectory}/${this.#temporaryFiles++}`;
    const removed = changes.flatMap(({ removes }) => removes);
    const paths = [...changes.flatMap(({ put }) => put?.path ?? []), ...removed];
    const batch = this.pruner.using(paths, () =>
      commitBatch(this.#runner, changes, this.#durable(), temporary),
    );
    const result = this.#committed(await this.#failureLatch.guard(batch));
    for (const path of removed) this.pruner.suspect(posix.dirname(path));
    await this.pruner.prune();
    return result;
  }

  async #removeIfEmpty(directory: string): Promise<boolean> {
    // Another writer may have just made the directory for a file of its own.
    if (!this.#isSoleWriter || this.#failureLatch.failure !== undefined) return false;
    try {
      if (!(await hasDirectory(this.#place, posix.dirname(directory)))) return false;
      await this.#place.operations.removeDirectory(this.absolute(directory));
      this.#durableDirectories.delete(directory);
      return true;
    } catch (error) {
      // After an error such as EIO, it may be gone all the same.
      if (errnoOf(error) !== "ENOTEMPTY") this.#durableDirectories.delete(directory);
      return false;
    }
  }

  /**
   * The directories known to be durable. Other writers may recreate them, so with other writers
   * nothing is cached.
   */
  #durable(): Set<string> {
    return this.#isSoleWriter ? this.#durableDirectories : new Set();
  }

  #appended(result: BatchResult): CommitResult {
    this.#commits.statistics.syncs += result.syncs;
    return this.#committed(result);
  }

  #committed({ problems, failure, syncs }: BatchResult): CommitResult {
    if (failure !== undefined) this.#failureLatch.failFor(failure);
    // The kernel reports a writeback error to only one fsync, so another batch's failure fails this
    // one too.
    const { failure: final } = this.#failureLatch;
    const errors = problems.map((problem) => final ?? (problem && problemError(problem)));
    return { errors, syncs };
  }

  /** Runs one job and throws its first problem. */
  async #run(job: Job): Promise<JobResult> {
    const [result] = await this.#failureLatch.guard(this.#runner.run([job]));
    if (result === undefined) throw new BackendError("internal", "a job has no result");
    this.#commits.statistics.syncs += result.syncs;
    if (result.failure !== undefined) throw this.#failureLatch.failFor(result.failure);
    const problem = result.problems.find((each) => each !== undefined);
    if (problem !== undefined) throw problemError(problem);
    const { failure } = this.#failureLatch;
    if (failure !== undefined) throw failure; // a concurrent fsync may have consumed this job's error
    return result;
  }

  async #withBackendErrors<T>(check: () => Promise<T>): Promise<T> {
    try {
      return await check();
    } catch (error) {
      throw error instanceof TreeError ? problemError(error.problem) : error;
    }
  }
}
