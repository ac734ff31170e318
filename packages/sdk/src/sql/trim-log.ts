/** Limits the size of the log, and its age, because it holds the bodies of deleted Secrets too. */

import type { Head, Store } from "./head.ts";
import { type Session, transferMs } from "./session.ts";

export const trimEveryMs = 60_000;
const trimEveryBytes = 8n << 20n;
const keptMs = 300_000n;
const keptBytes = 32n << 20n;

/**
 * Trims if it is due, under the head's lock, and returns the head to store. Times in the future
 * count as old, so that a client with a wrong clock cannot stop the trimming.
 */
export async function trimLog(
  session: Session,
  store: Store,
  before: Head,
  head: Head,
): Promise<Head> {
  const now = BigInt(Date.now());
  const hasGrown = head.loggedBytes / trimEveryBytes > before.loggedBytes / trimEveryBytes;
  if (!hasGrown && Math.abs(Number(now - head.trimmedMs)) < trimEveryMs) return head;
  await session.queue(
    `DELETE FROM engenho_sql_log
     WHERE store_id = ? AND (start_byte < ? OR written_ms NOT BETWEEN ? AND ?)`,
    [store.id, head.loggedBytes - keptBytes, now - keptMs, now + keptMs],
    wholeLogMs(head),
  );
  return { ...head, trimmedMs: now };
}

/** The extra time for a statement that may delete every record. */
export function wholeLogMs({ loggedBytes }: Head): number {
  return transferMs(loggedBytes < keptBytes ? loggedBytes : keptBytes);
}
