/** Warns about etcd versions with known consistency bugs. */

import { emitWarning } from "node:process";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { statusCall } from "./etcd/messages.ts";

/**
 * The first patch release of each series in which reads stay linearizable after a leader change
 * (etcd issue 20418).
 */
const fixedIn: Readonly<Record<string, number>> = { "3.5": 28, "3.6": 9 };

const warned = new Set<string>();

/** Emits the warning at most once for each version in a process. */
export function warnOfOldEtcd(version: string): void {
  // No series before 3.5 is supported, and most of their releases have the same faults.
  const judged = /^3\.[0-4]\./.test(version) ? "3.5.0" : version;
  const [, line = "", patch = ""] = /^(\d+\.\d+)\.(\d+)/.exec(judged) ?? [];
  const fixed = fixedIn[line];
  if (fixed === undefined || Number(patch) >= fixed || warned.has(version)) return;
  warned.add(version);
  // The releases with the fix list members only to `root`, which breaks `auth` on a node that runs
  // a member.
  const recommended = `${line}.${fixed + 1}`;
  emitWarning(
    `etcd ${version} can return stale reads after a leader change, and the oldest releases lose deletions in watches: ` +
      `update it to ${recommended} or later`,
    { code: "ENGENHO_OLD_ETCD" },
  );
}

/** Requests the current member's version and warns if it is old. A failed request is ignored. */
export async function checkServerVersion(client: EtcdClient): Promise<void> {
  try {
    const { version } = await client.retryingCall(statusCall, {});
    warnOfOldEtcd(version);
  } catch {
    // The store's operations report an unreachable cluster themselves.
  }
}
