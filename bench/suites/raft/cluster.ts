/**
 * The cluster that all cases of the suite share: three members, started when the first case needs
 * them.
 */

import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";

const server = await serverForTests(etcd);

/** Whether etcd is available. If not, `serverForTests` has printed why. */
export const hasEtcd: boolean = server !== undefined;

/**
 * The database quota in bytes. Nothing is compacted during a run, and etcd's default is only 2 GiB.
 */
const quota = 8 * 1024 ** 3;

let started: Promise<EtcdCluster> | undefined;
let stores = 0;

/** The members' endpoints. The members exit with this process. */
export async function endpoints(): Promise<readonly string[]> {
  if (server === undefined) throw new Error("there is no etcd");
  started ??= startEtcd({ server, size: 3, flags: ["--quota-backend-bytes", String(quota)] });
  return (await started).endpoints;
}

/** A unique prefix of constant length. */
export function freshPrefix(): string {
  return `bench-${String(stores++).padStart(4, "0")}`;
}
