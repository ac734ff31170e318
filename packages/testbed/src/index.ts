/** Finds, starts, breaks and cleans up real servers for tests. */

export { type EtcdCluster, type EtcdClusterOptions, startEtcd } from "./etcd/etcd-cluster.ts";
export type { EtcdMember } from "./etcd/etcd-member.ts";
export {
  type ControlPlane,
  type ControlPlaneOptions,
  startControlPlane,
  startControlPlaneOn,
} from "./kubernetes/control-plane.ts";
export { startControllers } from "./kubernetes/controllers.ts";
export { nodeMachineConfiguration, startNodeMachine } from "./kubernetes/node-machine.ts";
export { emulateNewerNomad, type NewerNomad, type PurgeEvent } from "./nomad/newer-nomad.ts";
export type { NomadAgent } from "./nomad/nomad-agent.ts";
export { nomadRequest, type NomadRequest } from "./nomad/nomad-request.ts";
export { type Nomad, type NomadOptions, startNomad } from "./nomad/start-nomad.ts";
export { freePorts } from "./run/free-ports.ts";
export { type Network, networkProblem } from "./run/network.ts";
export type { ServerProcess } from "./run/server-process.ts";
export { openWorkspace, type Workspace } from "./run/workspace.ts";
export { ManualClock, settled } from "./manual-clock.ts";
export { etcd, etcdctl, newestEtcd, oldestEtcd, oldestEtcd36 } from "./servers/etcd.ts";
export {
  helm,
  kubeadm,
  kubeApiserver,
  kubeControllerManager,
  kubectl,
} from "./servers/kubernetes.ts";
export { nomad } from "./servers/nomad.ts";
export { bun, deno, runtimeVariables } from "./servers/runtimes.ts";
export { type FoundServer, findServer, ServerMissingError } from "./servers/find-server.ts";
export type { ServerKind } from "./servers/server-kind.ts";
export { serverForTests } from "./servers/server-for-tests.ts";
export { storageTestsForTests } from "./servers/storage-tests.ts";
export { kubernetesYaml } from "./servers/yaml-reader.ts";
export { startSystemd, type SystemdMachine, systemdProblem } from "./systemd/start-systemd.ts";
export { muslTree, wineTree } from "./debian/platform-trees.ts";
export { minio } from "./servers/minio.ts";
export { type Minio, startMinio } from "./minio/start-minio.ts";
export { oldestPostgres, pgbouncer, postgres } from "./servers/postgres.ts";
export { type PgBouncer, startPgBouncer } from "./postgres/start-pgbouncer.ts";
export { type Postgres, type PostgresOptions, startPostgres } from "./postgres/start-postgres.ts";
export { mariadb, mysql, mysqldump } from "./servers/mysql.ts";
export { type Mysql, startMysql } from "./mysql/start-mysql.ts";
export { valkey } from "./servers/valkey.ts";
export { startValkey, type Valkey } from "./valkey/start-valkey.ts";
export { type GoSuite, goSuiteForTests, pythonClientForTests } from "./servers/client-suites.ts";
export { suiteByAddress } from "./suite-by-address.ts";
export { suiteOnMix } from "./suite-on-mix.ts";
export { suiteShare } from "./suite-share.ts";
export { binFlags, conformanceBin, engenhoBin } from "./run/commands.ts";
