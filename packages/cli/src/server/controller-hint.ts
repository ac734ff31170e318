/**
 * Tells the user of `serve` how to start kube-controller-manager, which turns Deployments and Jobs
 * into Pods.
 */

import { workloadKinds } from "@engenho/kube-face";
import { managedBy, type StoreBackend } from "@engenho/sdk";

/**
 * The default set includes controllers for Nodes. One of them force-deletes every terminating Pod
 * that has no Node.
 */
const controllers = [
  "cronjob",
  "deployment",
  "garbagecollector",
  "job",
  "replicaset",
  "replicationcontroller",
  "statefulset",
  "ttl-after-finished",
];

/** @param connection The flag that names the kubeconfig or the server, quoted for a shell. */
export function controllerHint(kind: string, connection: string): string {
  const command = [
    "kube-controller-manager",
    connection,
    `--controllers=${controllers.join(",")}`,
    "--leader-elect=false",
    "--secure-port=0",
  ];
  return `A ${kind} starts no Pods until kube-controller-manager is connected. In another terminal:\n\n${command.join(" ")}\n`;
}

/**
 * Returns a kind that needs a controller, if the store runs Pods and has an object of that kind.
 */
export async function storedWorkloadKind(store: StoreBackend): Promise<string | undefined> {
  const { capabilities } = store;
  const pods =
    capabilities.kinds === "any"
      ? undefined
      : capabilities.kinds.find(({ kind }) => kind === "Pod");
  const namespaces = [
    undefined,
    ...(pods?.managedByNamespace ?? []).map(({ namespace }) => namespace),
  ];
  if (!namespaces.some((namespace) => managedBy(capabilities, "Pod", namespace) === "status"))
    return undefined;
  // This only gives advice, so a store that cannot answer must still be served.
  const stored = await store.kinds?.().catch(() => undefined);
  return stored?.find((kind) => workloadKinds.includes(kind));
}
