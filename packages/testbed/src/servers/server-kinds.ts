/** Every kind of server that some package's tests need. */

import { etcd, etcdctl, newestEtcd, oldestEtcd, oldestEtcd36 } from "./etcd.ts";
import { helm, kubeadm, kubeApiserver, kubeControllerManager, kubectl } from "./kubernetes.ts";
import { minio } from "./minio.ts";
import { mysql, mysqldump } from "./mysql.ts";
import { nomad } from "./nomad.ts";
import { oldestPostgres, pgbouncer, postgres } from "./postgres.ts";
import { bun, deno } from "./runtimes.ts";
import type { ServerKind } from "./server-kind.ts";
import { valkey } from "./valkey.ts";

/**
 * Most are prepared only with `CI=true`, because each of their builds takes at least as long as
 * `npm test`.
 */
export const serverKinds: readonly ServerKind[] =
  process.env["CI"] === "true"
    ? [
        etcd,
        etcdctl,
        oldestEtcd,
        oldestEtcd36,
        newestEtcd,
        kubeApiserver,
        kubectl,
        kubeControllerManager,
        helm,
        kubeadm,
        nomad,
        valkey,
        minio,
        postgres,
        oldestPostgres,
        pgbouncer,
        mysql,
        mysqldump,
        bun,
        deno,
      ]
    : [etcd, nomad, valkey, minio, postgres];
