/** The server that all cases of the suite share, started when the first case needs it. */

import { createKubeBackend, type KubeBackendOptions } from "@engenho/backend-kube";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import {
  type ControlPlane,
  etcd,
  kubeApiserver,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";

const store = await serverForTests(etcd);
const server = await serverForTests(kubeApiserver);

/** Whether the servers are available. If not, `serverForTests` has printed why. */
export const hasServer: boolean = store !== undefined && server !== undefined;

let started: Promise<ControlPlane> | undefined;
let next = 0;

/** The shared control plane, which exits with this process. */
export async function controlPlane(): Promise<ControlPlane> {
  if (store === undefined || server === undefined) throw new Error("there is no kube-apiserver");
  started ??= startControlPlane({ server, etcd: store });
  return started;
}

/** Opens a new store for one case. */
export async function openStore(options: KubeBackendOptions = {}): Promise<StoreBackend> {
  const { endpoint, token: bearerToken, ca } = await controlPlane();
  const access = { endpoint, bearerToken, tls: { ca }, kinds: ["ConfigMap"] };
  return createKubeBackend({ ...access, store: `bench-${next++}`, ...options });
}

/** A ConfigMap of 256 bytes, with a name that was not used before. */
export interface Manifest {
  readonly ref: ResourceRef;
  readonly body: Uint8Array;
}

export function freshManifests(count: number): readonly Manifest[] {
  return Array.from({ length: count }, () => {
    const name = `bench-${String(next++).padStart(8, "0")}`;
    const text = JSON.stringify({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name, namespace: "default" },
      data: { text: "" },
    });
    const body = new TextEncoder().encode(text.replace('""', `"${"x".repeat(256 - text.length)}"`));
    return { ref: { kind: "ConfigMap", name, namespace: "default" }, body };
  });
}
