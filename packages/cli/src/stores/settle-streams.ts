/** Gives the change streams of a store that has just opened the time to show their problems. */

import { setTimeout as sleep } from "node:timers/promises";
import type { Diagnostics, StoreBackend } from "@engenho/sdk";
import { diagnosticLines } from "./store-reader.ts";

/** etcd takes up to 100 ms to tell a new watch that its start has been compacted. */
const defaultLookMs = 300;
const mostLooks = 20;

/**
 * Resolves once no stream has reloaded for a moment, or the store reports a problem. Returns false
 * if neither has happened in time.
 */
export async function settleStreams(
  store: Pick<StoreBackend, "diagnostics">,
  lookMs: number = defaultLookMs,
): Promise<boolean> {
  for (let looks = 0; looks < mostLooks; looks++) {
    const before = streamsOf(store.diagnostics());
    if (before.length === 0) return true;
    await sleep(lookMs);
    const diagnostics = store.diagnostics();
    if (diagnosticLines(diagnostics, "problems").length > 0) return true;
    // A stream that has only just reconnected has not counted its reload yet.
    const isQuiet = ({ following, reloads }: Stream, index: number): boolean =>
      following === true && before[index]?.following === true && reloads === before[index]?.reloads;
    if (streamsOf(diagnostics).every(isQuiet)) return true;
  }
  return false;
}

interface Stream {
  readonly following?: boolean;
  readonly reloads?: number;
}

/** A driver may have fields of its own with these names. */
function streamsOf(diagnostics: Diagnostics | null): readonly Stream[] {
  const parts = diagnostics?.["parts"];
  if (Array.isArray(parts)) return parts.flatMap((part: Diagnostics | null) => streamsOf(part));
  const feed = diagnostics?.["feed"] as Stream | null | undefined;
  return typeof feed?.following === "boolean" ? [feed] : [];
}
