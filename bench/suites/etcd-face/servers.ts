/** Starts the two servers, each as a process of its own, and reads what they use from /proc. */

import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  etcd,
  freePorts,
  openWorkspace,
  postgres,
  serverForTests,
  startPostgres,
} from "@engenho/testbed";
import { command } from "../face/built-command.ts";
import { makeDirectory } from "../fs/directories.ts";

export const realEtcd = await serverForTests(etcd);
export const postgresServer = await serverForTests(postgres);

const baseline = process.env["ENGENHO_BASELINE"];

/** The entry point of `engenho` in the built checkout that `ENGENHO_BASELINE` names. */
export const baselineCommand =
  baseline === undefined ? undefined : resolve(baseline, "packages/cli/dist/bin.js");

export type StopSignal = "SIGKILL" | "SIGTERM";

export interface Server extends AsyncDisposable {
  readonly url: string;
  cpuSeconds(): number;
  residentBytes(): number;
  peakResidentBytes(): number;
  /** Waits for deferred work, such as writing a journal's files. */
  idle(): Promise<void>;
  kill(signal?: StopSignal): Promise<void>;
}

export interface ServerKind {
  readonly name: string;
  start(): Promise<Server>;
}

export const face: ServerKind = {
  name: "etcd face, journaled directory",
  start: () => startFace(`dir:${join(makeDirectory(), "store")}?journal=true`),
};

export const faceOnPostgres: ServerKind = {
  name: `etcd face, PostgreSQL ${postgresServer?.version}`,
  async start() {
    if (postgresServer === undefined) throw new Error("PostgreSQL is missing");
    const database = await startPostgres(postgresServer);
    const started = await startFace(`${database.address}?store=plane`);
    return {
      ...started,
      async [Symbol.asyncDispose]() {
        await started[Symbol.asyncDispose]();
        await database.close();
      },
    };
  },
};

export function startFace(address: string, ...flags: readonly string[]): Promise<Server> {
  return startFaceOf(command, address, flags);
}

/** @param bin The entry point of `engenho`. */
export async function startFaceOf(
  bin: string,
  address: string,
  flags: readonly string[] = [],
): Promise<Server> {
  const [port = 0] = await freePorts(1);
  const args = [bin, "serve", address, "--protocol", "etcd", "--port", `${port}`, ...flags];
  return startServer(process.execPath, args, `http://127.0.0.1:${port}`);
}

export const reference: ServerKind = {
  name: `etcd ${realEtcd?.version}`,
  async start() {
    const [url = "", peerUrl] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
    const args = [
      `--data-dir=${join(makeDirectory(), "etcd")}`,
      `--listen-client-urls=${url}`,
      `--advertise-client-urls=${url}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
      "--log-level=error",
    ];
    return startServer(realEtcd?.path ?? "", args, url);
  },
};

/** Resolves when the server answers at `healthPath`. */
export async function startServer(
  file: string,
  args: readonly string[],
  url: string,
  healthPath = "/health",
): Promise<Server> {
  const workspace = await openWorkspace();
  // An empty environment, so that both run with their default settings.
  const child = await workspace.start("server", file, args, { environment: {} });
  while ((await fetch(`${url}${healthPath}`).catch(() => undefined))?.ok !== true) {
    if (!child.running) throw new Error(`the server has exited: ${workspace.endOfLog("server")}`);
    await sleep(50);
  }
  const directory = `/proc/${child.pid}`;
  const cpuSeconds = (): number => {
    const nanoseconds = readdirSync(`${directory}/task`).map((thread) =>
      Number.parseInt(readFileSync(`${directory}/task/${thread}/schedstat`, "utf8"), 10),
    );
    return nanoseconds.reduce((sum, one) => sum + one, 0) / 1e9;
  };
  const memory = (field: string): number => {
    const status = readFileSync(`${directory}/status`, "utf8");
    return Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)?.[1]) * 1024;
  };
  return {
    url,
    cpuSeconds,
    residentBytes: () => memory("VmRSS"),
    peakResidentBytes: () => memory("VmHWM"),
    async idle() {
      // Longer than the pause after which the journal writes its files. Heartbeats count as idle.
      for (let before = -1; cpuSeconds() - before > 0.03; await sleep(1_200)) before = cpuSeconds();
    },
    kill(signal = "SIGKILL") {
      child.signal(signal);
      return child.ended;
    },
    [Symbol.asyncDispose]: () => workspace.close(),
  };
}

/** A ConfigMap of about 1 kB, as JSON. */
export function configMap(name: string): string {
  const metadata = { name, namespace: "default" };
  const data = { text: "x".repeat(900) };
  return JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata, data });
}

/** Runs `operations` steps, divided among clients that each wait for their previous step. */
export async function inParallel(
  clients: number,
  operations: number,
  step: (client: number, index: number) => Promise<void>,
): Promise<void> {
  const work = async (client: number): Promise<void> => {
    for (let index = 0; index * clients + client < operations; index++) await step(client, index);
  };
  await Promise.all(Array.from({ length: clients }, (_, client) => work(client)));
}
