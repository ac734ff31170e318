/**
 * Prepares jobs for a worker thread by copying the contents of all new files into one transferable
 * buffer.
 */

import type { Job } from "./job.ts";

/**
 * Posting a view would clone its whole backing buffer, which may be an entire snapshot. Appends
 * already have a buffer of their own, which is transferred as it is.
 */
export function packJobs(jobs: readonly Job[]): {
  readonly jobs: readonly Job[];
  readonly transfer: ArrayBuffer[];
} {
  const transfer: ArrayBuffer[] = [];
  let size = 0;
  for (const job of jobs) {
    if (job.phase === "create") for (const { bytes } of job.items) size += bytes.length;
    else if (job.phase === "append") for (const bytes of job.items) transfer.push(bytes.buffer);
  }
  if (size === 0) return { jobs, transfer };
  const buffer = new ArrayBuffer(size);
  let offset = 0;
  const place = (bytes: Uint8Array): Uint8Array => {
    const placed = new Uint8Array(buffer, offset, bytes.length);
    placed.set(bytes);
    offset += bytes.length;
    return placed;
  };
  const packed = jobs.map((job): Job => {
    if (job.phase !== "create") return job;
    return { ...job, items: job.items.map((file) => ({ ...file, bytes: place(file.bytes) })) };
  });
  return { jobs: packed, transfer: [...transfer, buffer] };
}
