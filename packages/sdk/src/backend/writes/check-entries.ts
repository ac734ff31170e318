/** Runs `Driver.check` on everything that a restore will write, before it writes anything. */

import { BackendError } from "../../contract/index.ts";
import type { Entry } from "../cache/entry.ts";
import type { Clock } from "../async/clock.ts";
import { TimeSlices } from "../async/time-slices.ts";
import type { WriteTicket } from "./await-write.ts";
import { refusal } from "./check-snapshot.ts";
import { Failures } from "./failures.ts";

/** The maximum number of concurrent checks. */
const maxConcurrentChecks = 8;

/** The dependencies of `checkEntries`. */
export interface CheckParts {
  /** Rejects with a BackendError if the system would not accept the entry. */
  readonly check: (entry: Entry) => Promise<unknown>;
  /** The driver's concurrency limit. */
  readonly limit: number;
  readonly ticket: WriteTicket;
  readonly clock: Clock;
}

/**
 * Checks entries in small batches, yielding to the event loop between them.
 *
 * @throws BackendError listing the invalid entries. An `unavailable` error is thrown at once,
 *   because it is not caused by an entry.
 */
export async function checkEntries(
  entries: readonly Entry[],
  { check, limit, ticket, clock }: CheckParts,
): Promise<void> {
  const batchSize = Math.min(maxConcurrentChecks, limit);
  const offenders = new Failures();
  const slices = TimeSlices.of(clock);
  for (let start = 0; start < entries.length; start += batchSize) {
    ticket.throwIfAbandoned();
    const batch = entries.slice(start, start + batchSize);
    const results = await Promise.allSettled(batch.map(check));
    for (const [index, { ref }] of batch.entries()) {
      const result = results[index];
      if (result?.status !== "rejected") continue;
      const error = BackendError.from(result.reason);
      if (error.code === "unavailable") throw error;
      offenders.add(ref, error);
    }
    if (slices.isOver) await slices.pause();
  }
  if (offenders.count > 0) throw offenders.toError(refusal);
}
