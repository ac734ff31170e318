/** How long the face takes to start on a full store, alone and as a standby. */

import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createFsBackend } from "@engenho/backend-fs";
import { createRaftBackend } from "@engenho/backend-raft";
import { encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { freePorts } from "@engenho/testbed";
import { detectionMs } from "../../../packages/etcd-face/src/roles/face-context.ts";
import { Client } from "../../../packages/etcd-face/test/client.ts";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { command } from "../face/built-command.ts";
import { makeDirectory } from "../fs/directories.ts";
import {
  configMap,
  inParallel,
  reference,
  type Server,
  startFace,
  startServer,
} from "./servers.ts";

interface Filled {
  readonly address: string;
  /** An expression that opens the store with the built backend. */
  readonly opening: string;
  readonly server?: Server;
}

/** Pods of 3 kB, as JSON. The face must add a status to every third one. */
function snapshotOf(count: number): Uint8Array {
  const entries = Array.from({ length: count }, (_entry, number) => {
    const ref = { kind: "Pod", name: `pod-${number}`, namespace: `team-${number % 50}` };
    const env = Array.from({ length: 44 }, (_, at) => ({ name: `KEY_${at}`, value: randomUUID() }));
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: ref.name, namespace: ref.namespace, uid: randomUUID() },
      spec: { containers: [{ name: "web", image: "web:1", env }] },
      ...(number % 3 > 0 && { status: { phase: "Running" } }),
    };
    const payload = Buffer.from(JSON.stringify(pod));
    return { ref, envelope: encodeEnvelope({ ref, format: "json", payload }) };
  });
  return encodeSnapshot(entries);
}

function callOf(folder: string, factory: string, options: object): string {
  const entry = join(command, "../../..", folder, "dist/index.js");
  return `(await import(${JSON.stringify(entry)})).${factory}(${JSON.stringify(options)})`;
}

export async function filledDirectory(count: number): Promise<Filled> {
  const root = join(makeDirectory(), "store");
  await using store = await createFsBackend({ root });
  await store.restore(snapshotOf(count));
  return { address: root, opening: callOf("backend-fs", "createFsBackend", { root }) };
}

async function filledEtcd(count: number): Promise<Filled> {
  const server = await reference.start();
  const options = { endpoints: [server.url], prefix: "plane", timeoutMs: 60_000 };
  await using store = await createRaftBackend(options);
  await store.restore(snapshotOf(count));
  return {
    address: `${server.url.replace("http", "etcd")}/plane`,
    opening: callOf("backend-raft", "createRaftBackend", options),
    server,
  };
}

/** Opens the store, and then only answers the health check. */
async function openOnly({ opening }: Filled): Promise<Server> {
  const [port] = await freePorts(1);
  const program = `
    globalThis.store = await ${opening};
    process.getBuiltinModule("node:http").createServer((_, page) => page.end()).listen(${port}, "127.0.0.1");`;
  const args = ["--input-type=module", "--eval", program];
  return startServer(process.execPath, args, `http://127.0.0.1:${port}`);
}

function startCase(where: string, fill: (count: number) => Promise<Filled>): BenchCase {
  let filled: Filled | undefined;
  const starting = (name: string, start: (store: Filled) => Promise<Server>): Contestant => ({
    name,
    async open(count) {
      const store = (filled ??= await fill(count));
      let seconds = 0;
      return {
        async run() {
          await using started = await start(store);
          await started.idle();
          seconds = started.cpuSeconds();
        },
        figure: () => seconds,
        close: () => store.server?.[Symbol.asyncDispose](),
      };
    },
  });
  return {
    name: `CPU time of a start on another program's objects, ${where}`,
    measures: "seconds",
    operations: { full: 100_000, small: 20_000, tiny: 4 },
    rounds: { full: 3, small: 1, tiny: 1 },
    subject: starting("etcd face", ({ address }) => startFace(address)),
    floor: starting("opening the store", openOnly),
    bar: { atMost: 2 },
  };
}

const failingOver: Contestant = {
  name: "standby on etcd://",
  async open(keys) {
    const { address, server } = await filledEtcd(0);
    let active = await startFace(address, "--standby");
    let standby = active;
    using writer = new Client(active.url);
    await inParallel(32, keys, async (client, index) => {
      const name = `map-${client}-${index}`;
      await writer.put(`/registry/configmaps/default/${name}`, configMap(name));
    });
    return {
      async before() {
        standby = await startFace(address, "--standby");
      },
      async run() {
        await active.kill();
        while (!(await answers(standby))) await sleep(20);
      },
      async after() {
        await active[Symbol.asyncDispose]();
        active = standby;
      },
      async close() {
        await active[Symbol.asyncDispose]();
        await server?.[Symbol.asyncDispose]();
      },
    };
  },
};

async function answers({ url }: Server): Promise<boolean> {
  using client = new Client(url);
  return (await client.revision().catch(() => 0)) > 0;
}

export const startCases: readonly BenchCase[] = [
  startCase("in a directory", filledDirectory),
  startCase("on etcd://", filledEtcd),
  {
    name: "from SIGKILL of the active face until a standby answers",
    measures: "seconds",
    operations: { full: 10_000, small: 10_000, tiny: 4 },
    rounds: { full: 3, small: 3, tiny: 1 },
    subject: failingOver,
    bar: { atMost: (1.5 * detectionMs) / 1_000 },
  },
];
