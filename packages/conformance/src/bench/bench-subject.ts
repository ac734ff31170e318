/** Measures a subject at one size. It owns the scratch stores, and guards the server's quota. */

import { findObstacle, refuseObstacle } from "../run/obstacles/find-obstacle.ts";
import type { CheckSettings } from "../stores/check-settings.ts";
import { OpenStores } from "../stores/open-stores.ts";
import { settleWithin, timedOut } from "../stores/timing/deadline.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { safeText } from "../subject/safe-text.ts";
import type { Subject } from "../subject/subject.ts";
import { measureInChild, type Outcome } from "./measure-in-child.ts";
import type { Figures } from "./measures.ts";
import type { Progress, StorePair } from "./messages.ts";
import { mostUpdates } from "./store-meter.ts";

export interface SizeJob {
  readonly subject: Subject;
  readonly resources: number;
  readonly settings: CheckSettings;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: Progress) => void;
}

export interface SizeOutcome {
  readonly figures: Figures | undefined;
  readonly problems: readonly string[];
}

const warmUpResources = 100;

/** The growth of etcd's database for a write of 1 kB and its share of the deletion, rounded up. */
const bytesPerWrite = 2_000;

/** This much must stay free while a store is measured. */
const reserveBytes = 8e6;
const pollMs = 1_000;

/** The room that {@link measureSize} needs on a server that keeps every version. */
export function bytesFor(resources: number): number {
  const writesFor = (size: number): number => 2 * size + Math.min(mostUpdates, 15 * size);
  return bytesPerWrite * (writesFor(resources) + writesFor(Math.min(resources, warmUpResources)));
}

/** @throws CannotRunError if the server is in the way. */
export async function measureSize(job: SizeJob): Promise<SizeOutcome> {
  const { subject, resources, settings, onProgress } = job;
  const stores = new OpenStores(subject, settings);
  const reserve = (count: number): StorePair => ({
    resources: count,
    original: stores.reserve(),
    copy: stores.reserve(),
  });
  const full = new AbortController();
  const problems: string[] = [];
  let outcome: Outcome;
  try {
    const running = measureInChild({
      subject,
      warmUp: reserve(Math.min(resources, warmUpResources)),
      measured: reserve(resources),
      timeoutMs: settings.timeoutMs,
      signal: AbortSignal.any([job.signal, full.signal]),
      onProgress,
    });
    void watchRoom(job, running, full);
    outcome = await running;
    if ("failure" in outcome) {
      const { message, errors } = outcome.failure;
      if (errors.length > 0) await refuseObstacle(subject, settings, { stage: "failure", errors });
      problems.push(stores.withoutPaths(message));
    }
  } finally {
    onProgress({ step: "removing the stores" });
    // Deleting a large store key by key can take much longer than one call.
    const closing = await stores.close(Math.max(settings.timeoutMs, 10 * resources));
    problems.push(...closing.problems, ...closing.late, ...(await stores.remove()));
  }
  return {
    figures: "figures" in outcome ? outcome.figures : undefined,
    problems: problems.map((line) => safeText(line)),
  };
}

/** Other clients may fill the server meanwhile, and the estimate may be too low. */
async function watchRoom(
  { subject, settings, resources }: SizeJob,
  running: Promise<unknown>,
  full: AbortController,
): Promise<void> {
  const ended = Promise.allSettled([running]);
  const bytes = Math.min(reserveBytes, bytesFor(resources));
  while ((await settleWithin(ended, pollMs)) === timedOut) {
    const line = await findObstacle(subject, settings, { stage: "check", bytes });
    if (line !== undefined) return full.abort(new CannotRunError(line));
  }
}
