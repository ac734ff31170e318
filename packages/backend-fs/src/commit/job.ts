/**
 * Jobs: plain data that describes one phase of a commit, so that it can be sent to a worker thread.
 */

import type { TreeReader } from "../reading/tree-reader.ts";
import type { TreeProblem } from "./tree-problem.ts";

/** Creates missing directories durably, and checks that nothing blocks the target paths. */
export interface PrepareJob {
  readonly phase: "prepare";
  /** Directories whose entry in their parent is already durable. */
  readonly durable: readonly string[];
  /** For each item, the paths of the files that it will write. */
  readonly items: readonly (readonly string[])[];
  /** The directory of temporary files. Names in it are unique, so they are not checked. */
  readonly temporaries?: string;
}

/** Writes new files and fsyncs each. */
export interface CreateJob {
  readonly phase: "create";
  readonly items: readonly NewFile[];
}

/** A file to create. */
export interface NewFile {
  readonly path: string;
  readonly bytes: Uint8Array;
  /** Its mtime in microseconds since 1970. Default: the current time. */
  readonly modified?: number;
  /** The final path to name in error messages. Default: `path`. */
  readonly purpose?: string;
}

/** Renames and removes files, then fsyncs each affected directory once. */
export interface PublishJob {
  readonly phase: "publish";
  readonly items: readonly Publication[];
}

/** Renames followed by removals. The first failure stops the rest. */
export interface Publication {
  readonly moves: readonly Move[];
  /** A missing file is not an error. */
  readonly removes: readonly string[];
}

/** A rename that replaces any existing file. */
interface Move {
  readonly from: string;
  readonly to: string;
  /**
   * Whether `from` is a temporary file. If so, its directory is not fsynced, and it is removed if
   * the rename fails.
   */
  readonly isTemporary: boolean;
}

/** Appends to a file and fsyncs it. A partial append is truncated away. */
export interface AppendJob {
  readonly phase: "append";
  readonly path: string;
  /**
   * The expected length of the file. If it differs, nothing is written and the problem has
   * `isMisplaced` set.
   */
  readonly offset: number;
  /** Exactly one item. Its buffer is transferred to the worker. */
  readonly items: readonly Uint8Array<ArrayBuffer>[];
}

/** One phase of a commit. */
export type Job = PrepareJob | CreateJob | PublishJob | AppendJob;

/** The result of a job. */
export interface JobResult {
  /** The problem of each item, or undefined if it succeeded. */
  readonly problems: readonly (TreeProblem | undefined)[];
  /** A failed fsync. The state of the whole job is then unknown. */
  readonly failure?: TreeProblem;
  /** For a prepare job: the directories that it made durable. */
  readonly durable: readonly string[];
  /** How many fsyncs were made. */
  readonly syncs: number;
  /** On a worker thread: how long all jobs of the request took there, in milliseconds. */
  readonly workMs?: number;
}

/** Runs jobs and reads files, either on worker threads or in process. */
export interface JobRunner extends TreeReader {
  /** The useful number of concurrent jobs. It drops if the system refuses more threads. */
  readonly parallel: number;
  /**
   * Runs jobs in order and stops at the first one with a failure or a problem. Returns a result for
   * each job that started. Rejects with `unavailable` or `closed` if no job started; any other
   * rejection means that the outcome is unknown.
   */
  run(jobs: readonly Job[]): Promise<readonly JobResult[]>;
  /** Stops the worker threads. Call it only when no job is in flight. */
  close(): Promise<void>;
}
