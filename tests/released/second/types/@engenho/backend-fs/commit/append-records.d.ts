/** Adds records of changes to the end of a file, each append in one go. */
import { type BatchResult } from "./commit-batch.ts";
import type { JobRunner } from "./job.ts";
/** A file that only grows. */
export interface RecordFile {
    readonly path: string;
    /** Its bytes that are on the disk for good. */
    length: number;
    /** Where the next append begins: behind those that are on their way. */
    end: number;
}
/** What is to be added to a file. */
export interface Append<R> {
    readonly file: RecordFile;
    /** One for each change. */
    readonly records: readonly R[];
    /** For each change, the files that it puts. */
    readonly paths: readonly (readonly string[])[];
    /** The bytes of records that begin at a place of the file. */
    readonly encode: (records: readonly R[], at: number) => Uint8Array<ArrayBuffer>;
}
/**
 * Adds all records of an append, behind those that are on their way. Undefined if none of them was added, because one of
 * the changes cannot be made or because what goes before them was not added either: {@link appendAlone} tells.
 *
 * @param runner Does jobs in their order.
 * @param durable Directories that are durable in their parents; those that become so are added.
 */
export declare function appendBehind<R>(runner: JobRunner, append: Append<R>, durable: Set<string>): Promise<BatchResult | undefined>;
/** Adds the records of those changes that can be made, while nothing else is on its way. Parameters as above. */
export declare function appendAlone<R>(runner: JobRunner, append: Append<R>, durable: Set<string>): Promise<BatchResult>;
//# sourceMappingURL=append-records.d.ts.map