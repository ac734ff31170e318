/**
 * The entry point of a worker thread that does file I/O. It answers each request message in order.
 */
import type { PackedFiles } from "../reading/file-pack.ts";
import { type Listing } from "../reading/listing.ts";
import { type Sentinel } from "./inside-root.ts";
import type { Job, JobResult } from "./job.ts";
/** The fixed configuration of a worker thread. */
export interface WorkerPlace {
    readonly root: string;
    readonly syncs: boolean;
    readonly sentinel?: Sentinel | undefined;
    /** Whether jobs run one at a time, in submission order. By default they run concurrently. */
    readonly inOrder?: boolean;
}
/** A request to a worker thread. */
export type WorkerRequest = {
    readonly jobs: readonly Job[];
} | {
    readonly list: string;
}
/**
 * `names` is joined with `/`, which no file name contains. One string is much cheaper to send
 * than an array.
 */
 | {
    readonly directory: string;
    readonly names: string;
    readonly limit: number;
};
/** A {@link Listing} with its file names joined by `/`. */
export type PackedListing = Omit<Listing, "files"> & {
    readonly files: string;
};
/** The result of a successful request. */
export type WorkerValue = readonly JobResult[] | PackedListing | PackedFiles;
/** A worker's reply: the result, or an error message with its errno code. */
export type WorkerReply = {
    readonly value: WorkerValue;
} | {
    readonly error: string;
    readonly errno: unknown;
};
//# sourceMappingURL=file-worker.d.ts.map