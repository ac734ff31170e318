/** A real server for each kind of shared backend. Its stores have the default settings. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import type { StoreBackend } from "@engenho/sdk";
import * as testbed from "@engenho/testbed";
import { vi } from "vitest";

interface RunningSystem {
  readonly port: number;
  /** Opens a handle through this port of 127.0.0.1. */
  open(port: number): Promise<StoreBackend>;
}

interface SharedSystem {
  readonly name: string;
  readonly kind: "ConfigMap" | "Job";
  readonly server: testbed.ServerKind;
  start(server: testbed.FoundServer, stack: AsyncDisposableStack): Promise<RunningSystem>;
}

export const sharedSystems: readonly SharedSystem[] = [
  {
    name: "etcd",
    kind: "ConfigMap",
    server: testbed.etcd,
    async start(server, stack) {
      const { endpoints } = stack.use(await testbed.startEtcd({ server, size: 1 }));
      return atAddress(`${endpoints[0]?.replace("http", "etcd")}/shop`);
    },
  },
  {
    name: "PostgreSQL",
    kind: "ConfigMap",
    server: testbed.postgres,
    async start(server, stack) {
      return atAddress(stack.use(await testbed.startPostgres(server)).address);
    },
  },
  {
    name: "a SQL plugin",
    kind: "ConfigMap",
    server: testbed.mysql,
    async start(server, stack) {
      return atAddress(stack.use(await testbed.startMysql(server)).address, example("mysql"));
    },
  },
  {
    name: "an object plugin",
    kind: "ConfigMap",
    server: testbed.minio,
    async start(server, stack) {
      const { bucket, url, environment } = stack.use(await testbed.startMinio(server));
      // The AWS client takes its credentials from the process.
      for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
      return atAddress(`s3://${bucket}/shop?endpoint=${url}`, example("s3"));
    },
  },
  {
    name: "Kubernetes",
    kind: "ConfigMap",
    server: testbed.kubeApiserver,
    async start(server, stack) {
      const etcd = await testbed.findServer(testbed.etcd);
      const { endpoint, kubeconfig } = stack.use(await testbed.startControlPlane({ server, etcd }));
      return {
        port: portIn(endpoint),
        open(port) {
          const KUBECONFIG = `${kubeconfig}.${port}`;
          writeFileSync(KUBECONFIG, withPort(readFileSync(kubeconfig, "utf8"), port));
          return openStore("kube:tests", { environment: { KUBECONFIG } });
        },
      };
    },
  },
  {
    name: "Nomad",
    kind: "Job",
    server: testbed.nomad,
    async start(server, stack) {
      const { address } = stack.use(await testbed.startNomad({ server }));
      return atAddress(address.replace("http", "nomad"));
    },
  },
];

function example(scheme: string): NodeJS.ProcessEnv {
  const module = join(import.meta.dirname, `../../examples/${scheme}/src/plugin.ts`);
  return { ENGENHO_BACKENDS: `${scheme}=${module}` };
}

function atAddress(address: string, environment: NodeJS.ProcessEnv = {}): RunningSystem {
  return {
    port: portIn(address),
    open: (port) => openStore(withPort(address, port), { environment }),
  };
}

const loopbackPort = /(?<=127\.0\.0\.1:)\d+/;

function portIn(text: string): number {
  return Number(loopbackPort.exec(text));
}

function withPort(text: string, port: number): string {
  return text.replace(loopbackPort, String(port));
}
