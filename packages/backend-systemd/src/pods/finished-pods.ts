/** Finds the Pods of a snapshot that have run to their end on this host. */

import type { ResourceRef, SnapshotFacts, StoredEntry } from "@engenho/sdk";
import { mapLimited } from "@engenho/sdk/internal";
import type { Supervisor } from "../supervisor.ts";

/** Each status takes a few calls on systemd's bus. */
const maxConcurrentReads = 16;

/** Implements `Driver.snapshotFacts`. */
export async function finishedPods(
  entries: readonly StoredEntry[],
  supervisor: Supervisor,
): Promise<SnapshotFacts> {
  const pods = entries.map(({ ref }) => ref).filter(({ kind }) => kind === "Pod");
  if (pods.length === 0) return {};
  const ended = new Set<ResourceRef>();
  await mapLimited(pods, maxConcurrentReads, async (ref) => {
    const { phase } = Object((await supervisor.live(ref, true))?.object["status"]);
    if (phase === "Succeeded" || phase === "Failed") ended.add(ref);
  });
  return { finished: pods.filter((ref) => ended.has(ref)) };
}
