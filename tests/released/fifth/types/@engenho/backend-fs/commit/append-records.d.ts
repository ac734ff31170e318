/** Appends batches of change records to a journal segment, one write for each batch. */
import { type BatchResult } from "./commit-batch.ts";
import type { JobRunner } from "./job.ts";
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
export declare function appendPipelined<R>(runner: JobRunner, append: Append<R>, durable: Set<string>): Promise<BatchResult | undefined>;
/**
 * Appends the records of the changes that are not blocked. No other append may be in flight. The
 * parameters are those of {@link appendPipelined}.
 */
export declare function appendExclusive<R>(runner: JobRunner, append: Append<R>, durable: Set<string>): Promise<BatchResult>;
//# sourceMappingURL=append-records.d.ts.map