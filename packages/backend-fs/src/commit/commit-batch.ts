/**
 * Commits a batch of changes in three phases: create directories, write temporary files, rename
 * them into place.
 */

import { posix } from "node:path";
import { BackendError } from "@engenho/sdk";
import type { Job, JobResult, JobRunner, NewFile, Publication } from "./job.ts";
import type { TreeProblem } from "./tree-problem.ts";

/** One change to the tree, which succeeds or fails as a whole. Paths are relative to the root. */
export interface Change {
  /** A file to create or replace. */
  readonly put?: { readonly path: string; readonly bytes: Uint8Array; readonly modified?: number };
  /** Files to remove afterwards. A missing file is not an error. */
  readonly removes: readonly string[];
}

/** The result of a batch: an error or undefined for each change, in order. */
export interface CommitResult {
  readonly errors: readonly (Error | undefined)[];
  readonly syncs: number;
}

/** The result of a batch before its problems are converted to errors. */
export interface BatchResult {
  readonly problems: readonly (TreeProblem | undefined)[];
  readonly failure: TreeProblem | undefined;
  readonly syncs: number;
}

/** A change being committed, with its index in the batch and its temporary file. */
interface Step {
  readonly index: number;
  readonly change: Change;
  readonly temporary: string;
}

/**
 * Commits changes to distinct files. A failed change does not stop the others.
 *
 * @param durable Directories whose entry in their parent is durable. This function adds to the set.
 * @param temporary Returns an unused path for a temporary file.
 */
export async function commitBatch(
  runner: JobRunner,
  changes: readonly Change[],
  durable: Set<string>,
  temporary: () => string,
): Promise<BatchResult> {
  const batch = new Batch(changes, durable);
  let steps: readonly Step[] = changes.map((change, index) => ({
    index,
    change,
    temporary: change.put === undefined ? "" : temporary(),
  }));
  for (let attempt = 0; attempt < maxAttempts && steps.length > 0; attempt++) {
    batch.resetForRetry(steps);
    await runPhases(runner, batch, steps, durable);
    steps = batch.missedDirectories(steps);
  }
  return batch.result();
}

/** Another process may keep removing a directory that a change needs, so retries are limited. */
const maxAttempts = 5;

async function runPhases(
  runner: JobRunner,
  batch: Batch,
  all: readonly Step[],
  durable: ReadonlySet<string>,
): Promise<void> {
  let remaining = all;
  let phases: readonly Phase[] = [
    (steps) => ({ steps, job: prepareJob(steps, durable) }),
    createPhase,
    (steps) => ({ steps, job: publishJob(steps) }),
  ];
  // Submit all phases at once. If a change fails, submit the remaining phases again without it.
  while (phases.length > 0 && remaining.length > 0) {
    const steps = remaining;
    const planned = phases.map((phase) => phase(steps));
    let results: readonly JobResult[];
    try {
      results = await runner.run(planned.map(({ job }) => job));
    } catch (error) {
      if (!BackendError.is(error)) throw error;
      // No worker thread could run these jobs. Earlier attempts may have committed other changes of
      // the batch.
      batch.refuse(steps, error);
      return;
    }
    for (const [at, result] of results.entries()) batch.record(planned[at]?.steps ?? [], result);
    remaining = batch.remaining(steps);
    phases = phases.slice(results.length);
  }
}

/** Builds the job for one phase, and returns the step that each of the job's items belongs to. */
type Phase = (steps: readonly Step[]) => { readonly steps: readonly Step[]; readonly job: Job };

/** The results collected for a batch so far. */
class Batch {
  readonly #problems: (TreeProblem | undefined)[];
  readonly #durable: Set<string>;
  #failure: TreeProblem | undefined;
  #syncs = 0;

  constructor(changes: readonly Change[], durable: Set<string>) {
    this.#problems = changes.map(() => undefined);
    this.#durable = durable;
  }

  /**
   * Records a job's result.
   *
   * @param steps The step for each of the job's items, in order.
   */
  record(steps: readonly Step[], { problems, failure, durable, syncs }: JobResult): void {
    this.#failure ??= failure;
    this.#syncs += syncs;
    for (const directory of durable) this.#durable.add(directory);
    for (const [at, problem] of problems.entries()) {
      const step = steps[at];
      if (step !== undefined) this.#problems[step.index] ??= problem;
    }
  }

  /** Records that these steps were never started. */
  refuse(steps: readonly Step[], refusal: BackendError): void {
    const { message } = refusal;
    for (const { index } of steps)
      this.#problems[index] = { action: "write", message, outcome: "none", refusal };
  }

  /** The steps that can continue. After a failed fsync there are none. */
  remaining(steps: readonly Step[]): readonly Step[] {
    if (this.#failure !== undefined) return [];
    return steps.filter(({ index }) => this.#problems[index] === undefined);
  }

  /**
   * The steps that had no effect because a directory was removed after it was checked or created.
   */
  missedDirectories(steps: readonly Step[]): readonly Step[] {
    if (this.#failure !== undefined) return [];
    return steps.filter(({ index }) => {
      const problem = this.#problems[index];
      return problem?.errno === "ENOENT" && problem.outcome === "none";
    });
  }

  /**
   * Clears the problems of steps before a retry. Their directories may have been recreated, so they
   * no longer count as durable.
   */
  resetForRetry(steps: readonly Step[]): void {
    for (const { index, change, temporary } of steps) {
      if (this.#problems[index] === undefined) continue;
      this.#problems[index] = undefined;
      const paths = [temporary, ...change.removes];
      if (change.put !== undefined) paths.push(change.put.path);
      for (const directory of ancestors(paths)) this.#durable.delete(directory);
    }
  }

  result(): BatchResult {
    return { problems: this.#problems, failure: this.#failure, syncs: this.#syncs };
  }
}

function prepareJob(steps: readonly Step[], durable: ReadonlySet<string>): Job {
  const items = steps.map(({ change, temporary }) =>
    change.put === undefined ? [] : [change.put.path, temporary],
  );
  const temporary = steps.find(({ change }) => change.put !== undefined)?.temporary;
  return {
    phase: "prepare",
    items,
    durable: durableAncestors(items.flat(), durable),
    ...(temporary === undefined ? {} : { temporaries: posix.dirname(temporary) }),
  };
}

/** The ancestors of `paths` that are in the set of durable directories. */
export function durableAncestors(
  paths: readonly string[],
  durable: ReadonlySet<string>,
): readonly string[] {
  return [...ancestors(paths)].filter((directory) => durable.has(directory));
}

function createPhase(all: readonly Step[]): ReturnType<Phase> {
  const steps: Step[] = [];
  const items: NewFile[] = [];
  for (const step of all) {
    const { put } = step.change;
    if (put === undefined) continue;
    steps.push(step);
    items.push({ ...put, path: step.temporary, purpose: put.path });
  }
  return { steps, job: { phase: "create", items } };
}

function publishJob(steps: readonly Step[]): Job {
  const items = steps.map(({ change: { put, removes }, temporary }): Publication => ({
    moves: put === undefined ? [] : [{ from: temporary, to: put.path, isTemporary: true }],
    removes,
  }));
  return { phase: "publish", items };
}

/** All ancestor directories of `paths`, except the root. */
function ancestors(paths: readonly string[]): ReadonlySet<string> {
  const found = new Set<string>();
  for (const path of paths) {
    for (let at = posix.dirname(path); at !== "." && !found.has(at); at = posix.dirname(at))
      found.add(at);
  }
  return found;
}
