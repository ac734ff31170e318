/** etcd, for backend-raft. */

import type { GoBuild, ServerKind } from "./server-kind.ts";

function buildFrom(pins: string): GoBuild {
  return {
    directory: new URL(`../../go/${pins}/`, import.meta.url),
    package: "go.etcd.io/etcd/server/v3",
    duration: "one or two minutes",
  };
}

/**
 * Before 3.5.13 a watch could lose events during compaction (see etcd's 3.5 changelog), and recent
 * versions of kube-apiserver refuse an older etcd.
 */
export const etcd: ServerKind = {
  name: "etcd",
  variable: "ENGENHO_ETCD",
  minimumVersion: "3.5.13",
  versionArguments: ["--version"],
  versionPattern: /^etcd Version: (\S+)$/m,
  go: buildFrom("etcd"),
  debian: { package: "etcd-server", program: "usr/bin/etcd" },
};

/** The oldest etcd that backend-raft supports. It has bugs that later versions have fixed. */
export const oldestEtcd: ServerKind = {
  ...etcd,
  variable: "ENGENHO_OLDEST_ETCD",
  go: buildFrom("oldest-etcd"),
};

/** The oldest supported release of etcd 3.6. */
export const oldestEtcd36: ServerKind = {
  ...etcd,
  variable: "ENGENHO_OLDEST_ETCD_3_6",
  minimumVersion: "3.6.0",
  go: buildFrom("oldest-etcd-3.6"),
};

/**
 * The newest minor version of etcd. Users may upgrade their cluster before they upgrade
 * backend-raft.
 */
export const newestEtcd: ServerKind = {
  ...etcd,
  variable: "ENGENHO_NEWEST_ETCD",
  minimumVersion: "3.7.0",
  go: buildFrom("newest-etcd"),
};

/** etcd's command-line client. */
export const etcdctl: ServerKind = {
  name: "etcdctl",
  variable: "ENGENHO_ETCDCTL",
  minimumVersion: "3.5.0",
  versionArguments: ["version"],
  versionPattern: /^etcdctl version: (\S+)$/m,
  isSlowToBuild: true,
  go: {
    ...buildFrom("etcdctl"),
    package: "go.etcd.io/etcd/etcdctl/v3",
    duration: "half a minute after etcd",
  },
};
