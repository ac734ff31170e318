/** Appends batches of change records to a journal segment, one write for each batch. */

import { type BatchResult, durableAncestors } from "./commit-batch.ts";
import type { Job, JobResult, JobRunner } from "./job.ts";
import type { TreeProblem } from "./tree-problem.ts";

/** An append-only file. */
export interface RecordFile {
  readonly path: string;
  /** The number of bytes known to be durable. */
  length: number;
  /** The offset of the next append: `length` plus the appends in flight. */
  end: number;
}

/** A batch of records to append. */
export interface Append<R> {
  readonly file: RecordFile;
  /** One for each change. */
  readonly records: readonly R[];
  /** For each change, the paths of the files that it writes. */
  readonly paths: readonly (readonly string[])[];
  /** Encodes records for the given file offset. */
  readonly encode: (records: readonly R[], at: number) => Uint8Array<ArrayBuffer>;
}

/**
 * Appends all records after the appends already in flight. Returns undefined if nothing was
 * appended, because one of the changes is blocked or an earlier append failed. The caller then uses
 * {@link appendExclusive} to get a result for each change.
 *
 * @param runner Must run jobs in submission order.
 * @param durable Directories whose entry in their parent is durable. This function adds to the set.
 */
export async function appendPipelined<R>(
  runner: JobRunner,
  append: Append<R>,
  durable: Set<string>,
): Promise<BatchResult | undefined> {
  const { file, records, encode } = append;
  const at = file.end;
  const bytes = encode(records, at);
  file.end += bytes.length;
  const { end } = file; // read now: later appends move it while this one is in flight
  const jobs = [prepareJob(append, durable), appendJob(file, at, bytes)];
  const [prepared, appended] = await runner.run(jobs);
  noteDurable(durable, prepared);
  const failure = prepared?.failure ?? appended?.failure;
  const [problem] = appended?.problems ?? [];
  const isMissing = appended === undefined || problem?.isMisplaced === true;
  if (failure === undefined && isMissing) return undefined;
  if (failure === undefined && problem === undefined) file.length = end;
  const syncs = syncsOf([prepared, appended]);
  return { problems: records.map(() => failure ?? problem), failure, syncs };
}

/**
 * Appends the records of the changes that are not blocked. No other append may be in flight. The
 * parameters are those of {@link appendPipelined}.
 */
export async function appendExclusive<R>(
  runner: JobRunner,
  append: Append<R>,
  durable: Set<string>,
): Promise<BatchResult> {
  const { file, records, encode } = append;
  const [prepared] = await runner.run([prepareJob(append, durable)]);
  noteDurable(durable, prepared);
  const problems: readonly (TreeProblem | undefined)[] = prepared?.problems ?? [];
  const kept = records.filter((_, index) => problems[index] === undefined);
  let added: JobResult | undefined;
  if (prepared?.failure === undefined && kept.length > 0) {
    const bytes = encode(kept, file.length);
    file.end = file.length + bytes.length;
    [added] = await runner.run([appendJob(file, file.length, bytes)]);
    if (added?.problems[0] === undefined) file.length = file.end;
  }
  file.end = file.length;
  return {
    problems: records.map((_, index) => problems[index] ?? added?.problems[0]),
    failure: prepared?.failure ?? added?.failure,
    syncs: syncsOf([prepared, added]),
  };
}

function prepareJob<R>({ paths }: Append<R>, durable: ReadonlySet<string>): Job {
  return { phase: "prepare", items: paths, durable: durableAncestors(paths.flat(), durable) };
}

function appendJob({ path }: RecordFile, offset: number, bytes: Uint8Array<ArrayBuffer>): Job {
  return { phase: "append", path, offset, items: [bytes] };
}

function noteDurable(durable: Set<string>, prepared: JobResult | undefined): void {
  for (const directory of prepared?.durable ?? []) durable.add(directory);
}

function syncsOf(results: readonly (JobResult | undefined)[]): number {
  return results.reduce((sum, result) => sum + (result?.syncs ?? 0), 0);
}
