/** How a load without a snapshot tells `withPolling` what it has seen after its head. */

import type { LoadedStore } from "../driver.ts";
import type { LogHead } from "./polled-log.ts";

const commitsByLoad = new WeakMap<LoadedStore, readonly LogHead[]>();

/**
 * Marks a load whose entries are wrong if the system loses one of these commits. A history without
 * them would not contradict the load's own head.
 */
export function withLaterCommits(loaded: LoadedStore, commits: readonly LogHead[]): LoadedStore {
  commitsByLoad.set(loaded, commits);
  return loaded;
}

export function laterCommitsOf(loaded: LoadedStore): readonly LogHead[] {
  return commitsByLoad.get(loaded) ?? [];
}
