/** Warns when a store's prefix is the one under which kube-apiserver keeps a cluster. */

import { emitWarning } from "node:process";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { rangeCall } from "./etcd/messages.ts";

/** Users expect such a store to show the cluster, but it has keys of its own. Never rejects. */
export async function warnOfKubernetesKeys(client: EtcdClient, prefix: string): Promise<void> {
  const root = prefix.replace(/^\/?/, "/");
  try {
    const key = Buffer.from(`${root}/namespaces/kube-system`);
    if ((await client.retryingCall(rangeCall, { key })).kvs.length === 0) return;
  } catch {
    // A user may have rights only to the store's own keys.
    return;
  }
  emitWarning(
    `etcd has a Kubernetes cluster's keys under ${root}, which this store does not read: use kube: to see that cluster, or etcdctl make-mirror to copy it to an etcd face`,
    { code: "ENGENHO_KUBERNETES_KEYS" },
  );
}
