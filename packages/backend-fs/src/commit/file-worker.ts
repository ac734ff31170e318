/**
 * The entry point of a worker thread that does file I/O. It answers each request message in order.
 */

import { readdirSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import type { Modes } from "../modes.ts";
import type { Owner } from "../ownership.ts";
import type { PackedFiles } from "../reading/file-pack.ts";
import { type Listing, listingOf } from "../reading/listing.ts";
import { readFiles } from "../reading/read-files.ts";
import { absolute, type Sentinel } from "./inside-root.ts";
import type { Job, JobResult } from "./job.ts";
import { type JobPlace, runJobs } from "./run-job.ts";
import { syncFileOperations } from "./sync-file-operations.ts";

/** The fixed configuration of a worker thread. */
export interface WorkerPlace {
  readonly root: string;
  readonly syncs: boolean;
  readonly sentinel?: Sentinel | undefined;
  readonly owner?: Owner | undefined;
  readonly modes?: Modes | undefined;
  /** Whether jobs run one at a time, in submission order. By default they run concurrently. */
  readonly inOrder?: boolean;
}

/** A request to a worker thread. */
export type WorkerRequest =
  | { readonly jobs: readonly Job[] }
  | { readonly list: string }
  /**
   * `names` is joined with `/`, which no file name contains. One string is much cheaper to send
   * than an array.
   */
  | { readonly directory: string; readonly names: string; readonly limit: number };

/** A {@link Listing} with its file names joined by `/`. */
export type PackedListing = Omit<Listing, "files"> & { readonly files: string };

/** The result of a successful request. */
export type WorkerValue = readonly JobResult[] | PackedListing | PackedFiles;

/** A worker's reply: the result, or an error message with its errno code. */
export type WorkerReply =
  | { readonly value: WorkerValue }
  | { readonly error: string; readonly errno: unknown };

const place: JobPlace = { ...(workerData as WorkerPlace), operations: syncFileOperations };

parentPort?.on("message", (request: WorkerRequest) => {
  answer(request).then(
    (value) => send({ value }, "facts" in value ? [value.bytes, value.facts.buffer] : []),
    (error: unknown) =>
      send({ error: String(error), errno: (error as NodeJS.ErrnoException).code }),
  );
});

async function answer(request: WorkerRequest): Promise<WorkerValue> {
  if ("jobs" in request) {
    const start = performance.now();
    const results = await runJobs(place, request.jobs);
    const workMs = performance.now() - start;
    return results.map((result) => ({ ...result, workMs }));
  }
  if ("list" in request) {
    const entries = readdirSync(absolute(place, request.list), { withFileTypes: true });
    const listing = listingOf(entries);
    return { ...listing, files: listing.files.join("/") };
  }
  const directory = absolute(place, request.directory);
  return readFiles(directory, request.names.split("/"), request.limit);
}

function send(message: WorkerReply, transfer: ArrayBuffer[] = []): void {
  parentPort?.postMessage(message, transfer);
}
