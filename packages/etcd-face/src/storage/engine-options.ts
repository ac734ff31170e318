/** What the engine depends on. Tests replace the clocks and the sizes. */

import { type Clock, systemClock } from "@engenho/sdk";

export interface Tuning {
  readonly clock: Clock;
  /** Milliseconds since the Unix epoch. */
  readonly now: () => number;
  /** How many revisions one write of the state record reserves. */
  readonly revisionBlock: number;
  /** The memory for old versions, beyond which the oldest are compacted. */
  readonly maxHistoryBytes: number;
  /** The memory for incomplete requests, and again for unread responses. */
  readonly maxTransitBytes: number;
  /** The memory for requests that wait for the store, beyond which new ones are refused. */
  readonly maxWaitingBytes: number;
  /** How long a stopping face waits for calls in flight, and again for its clients to hang up. */
  readonly drainMs: number;
  /** How long a new face waits for a heartbeat before it takes a shared store over. */
  readonly abandonedAfterMs: number;
}

export const defaultTuning: Tuning = {
  clock: systemClock,
  now: () => Date.now(),
  revisionBlock: 100_000,
  maxHistoryBytes: 2 ** 30,
  maxTransitBytes: 128 * 2 ** 20,
  // kube-apiserver runs up to 600 requests at once, and a full Secret takes 1.4 MiB.
  maxWaitingBytes: 2 ** 30,
  drainMs: 1_000,
  // Two missed heartbeats. A restart after a crash waits this long.
  abandonedAfterMs: 2_500,
};

export interface EngineOptions extends Tuning {
  /** kube-apiserver's `--etcd-prefix`. */
  readonly prefix: string;
  /** The size of the data beyond which writes that add to it are refused. */
  readonly maxBytes: number;
  readonly warn: (line: string) => void;
}
