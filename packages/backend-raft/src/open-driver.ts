/** Creates a backend from an etcd driver. */

import { createBackend, type Driver, type StoreBackend } from "@engenho/sdk";
import { silenceLimitMs } from "./etcd/silent-socket.ts";
import type { RaftDriver } from "./raft-driver.ts";
import type { RaftStoreOptions } from "./raft-options.ts";

/** The backend's name in messages. */
export const backendName = "etcd-raft";

/** etcd accepts 1.5 MiB in a request, which must also hold the envelope and its key. */
const MAX_BODY_BYTES = 1_500 * 1024;

/** A `RaftDriver`, or a wrapper around one. */
export type EtcdDriver = Driver &
  Required<Pick<Driver, "replaceAll" | "changes" | "sync" | "diagnostics">> &
  Pick<RaftDriver, "loadAt">;

/** Creates the backend. If that fails, the driver is closed. */
export function openDriver(
  driver: EtcdDriver,
  { reads = "linearizable", adapters = [], defaultNamespace, timeoutMs = 0 }: RaftStoreOptions,
): Promise<StoreBackend> {
  return createBackend(driver, {
    name: backendName,
    adapters,
    defaultNamespace,
    // Operations also wait for the change stream, so its timeout must not be shorter than theirs.
    // Watches fail after it, so it also leaves time to replace a silent connection.
    feedTimeoutMs: Math.max(timeoutMs, silenceLimitMs(timeoutMs) + 3_000),
    positions: {
      of: (revision) => BigInt(revision),
      loadAt: (kind, position, signal) => driver.loadAt(kind, position, signal),
    },
    capabilities: {
      durability: "process",
      sharing: "shared",
      reads,
      maxBodyBytes: MAX_BODY_BYTES,
    },
  });
}
