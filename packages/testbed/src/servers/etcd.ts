/** etcd, for backend-raft. */

import type { ServerKind } from "./server-kind.ts";

/**
 * Before 3.5.13 a watch could lose events under compaction (etcd's changelog of 3.5), and recent
 * kube-apiservers refuse older ones.
 */
export const etcd: ServerKind = {
  name: "etcd",
  variable: "ENGENHO_ETCD",
  minimumVersion: "3.5.13",
  versionArguments: ["--version"],
  versionPattern: /^etcd Version: (\S+)$/m,
  go: {
    directory: new URL("../../go/etcd/", import.meta.url),
    package: "go.etcd.io/etcd/server/v3",
    duration: "one or two minutes",
  },
  debian: { package: "etcd-server", program: "usr/bin/etcd" },
};

/** The oldest etcd that backend-raft promises to work with: it lacks what later ones have mended. */
export const oldestEtcd: ServerKind = {
  ...etcd,
  variable: "ENGENHO_OLDEST_ETCD",
  go: { ...etcd.go, directory: new URL("../../go/oldest-etcd/", import.meta.url) },
};

/** The same of the next line. */
export const oldestEtcd36: ServerKind = {
  ...etcd,
  variable: "ENGENHO_OLDEST_ETCD_3_6",
  minimumVersion: "3.6.0",
  go: { ...etcd.go, directory: new URL("../../go/oldest-etcd-3.6/", import.meta.url) },
};

/** The newest line of etcd: a cluster may be updated before this package is. */
export const newestEtcd: ServerKind = {
  ...etcd,
  variable: "ENGENHO_NEWEST_ETCD",
  minimumVersion: "3.7.0",
  go: { ...etcd.go, directory: new URL("../../go/newest-etcd/", import.meta.url) },
};
