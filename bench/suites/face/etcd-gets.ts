/**
 * A consistent GET on etcd, compared with a kube-apiserver on the same etcd. Both use TLS and a
 * token.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { Agent, request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type ControlPlane,
  etcd,
  kubeApiserver,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";
import type { BenchCase, Trial } from "../../src/bench-case.ts";

const server = await serverForTests(kubeApiserver);
const storage = await serverForTests(etcd);
const command = join(import.meta.dirname, "../../../packages/cli/src/bin.ts");
const clients = 16;
const configMaps = "/api/v1/namespaces/default/configmaps";

interface Endpoint {
  readonly endpoint: string;
  readonly ca: string;
  readonly token: string;
}

interface Kubeconfig {
  readonly clusters: readonly [
    { cluster: { server: string; "certificate-authority-data": string } },
  ];
  readonly users: readonly [{ user: { token: string } }];
}

let sharedPlane: Promise<ControlPlane> | undefined;
let planeUsers = 0;

/** Both contestants use one control plane, which stops when the last has released it. */
async function usePlane(): Promise<{ plane: ControlPlane; release: () => Promise<void> }> {
  if (server === undefined || storage === undefined) throw new Error("kube-apiserver is missing");
  planeUsers++;
  sharedPlane ??= startControlPlane({ server, etcd: storage });
  const plane = await sharedPlane;
  const release = async (): Promise<void> => {
    if (--planeUsers > 0) return;
    sharedPlane = undefined;
    await plane.close();
  };
  return { plane, release };
}

async function gets(
  { endpoint, ca, token }: Endpoint,
  operations: number,
  stop: () => Promise<void>,
): Promise<Trial> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients, ca });
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const send = (method: string, path: string, body?: string): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      request(endpoint + path, { method, agent, headers }, (response) => {
        response.resume().once("end", () => resolve(response.statusCode));
      })
        .once("error", reject)
        .end(body);
    });
  await send(
    "POST",
    configMaps,
    JSON.stringify({ metadata: { name: "a" }, data: { key: "value" } }),
  );
  return {
    async run() {
      let left = operations;
      const client = async (): Promise<void> => {
        while (left-- > 0) {
          const status = await send("GET", `${configMaps}/a`);
          if (status !== 200) throw new Error(`a GET was answered with ${status}`);
        }
      };
      await Promise.all(Array.from({ length: clients }, client));
    },
    async close() {
      agent.destroy();
      await stop();
    },
  };
}

async function openFace(operations: number): Promise<Trial> {
  const { plane, release } = await usePlane();
  const directory = await mkdtemp(join(tmpdir(), "engenho-bench-"));
  const path = join(directory, "kubeconfig");
  const address = `etcd://${new URL(plane.etcd.endpoints[0] ?? "").host}/face`;
  const args = [command, "serve", address, "--port=0", "--secure", "--kubeconfig", path];
  const child = spawn(process.execPath, ["--conditions=@engenho/source", ...args], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(child, "exit");
  await Promise.race([once(child.stdout, "data"), exited]);
  const { clusters, users } = JSON.parse(await readFile(path, "utf8")) as Kubeconfig;
  const [{ cluster }] = clusters;
  const ca = Buffer.from(cluster["certificate-authority-data"], "base64").toString();
  return gets(
    { endpoint: cluster.server, ca, token: users[0].user.token },
    operations,
    async () => {
      child.kill();
      await exited;
      await rm(directory, { recursive: true });
      await release();
    },
  );
}

async function openCluster(operations: number): Promise<Trial> {
  const { plane, release } = await usePlane();
  return gets(plane, operations, release);
}

export const etcdGetCases: readonly BenchCase[] =
  server === undefined || storage === undefined
    ? []
    : [
        {
          name: `consistent GET on etcd, ${clients} clients`,
          measures: "rate",
          unit: "gets/s",
          operations: { full: 10_000, small: 1_000, tiny: 20 },
          subject: { name: "engenho serve etcd://", open: openFace },
          floor: { name: `kube-apiserver ${server.version}`, open: openCluster },
          bar: { atLeast: 1 },
        },
      ];
