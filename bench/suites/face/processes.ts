/**
 * Whole processes of the built `engenho` command: its start-up beside a real server's, and `apply`
 * beside the bare SDK.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  etcd,
  freePorts,
  kubeApiserver,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { command, cpuSecondsOf } from "./built-command.ts";

const server = await serverForTests(kubeApiserver);
const storage = await serverForTests(etcd);

interface Usage {
  readonly cpuSeconds: number;
  readonly bytes: number;
}

/** Linux reports CPU time in hundredths of a second. */
const ticksPerSecond = 100;

function usageOf(processDirectories: readonly string[]): Usage {
  let cpuSeconds = 0;
  let bytes = 0;
  for (const directory of processDirectories) {
    const stat = readFileSync(`${directory}/stat`, "utf8");
    const [userTicks, systemTicks] = stat
      .slice(stat.lastIndexOf(")") + 2)
      .split(" ")
      .slice(11);
    cpuSeconds += (Number(userTicks) + Number(systemTicks)) / ticksPerSecond;
    bytes += Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`${directory}/status`, "utf8"))?.[1]) * 1024;
  }
  return { cpuSeconds, bytes };
}

async function startFace(): Promise<Usage> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-bench-"));
  const [port] = await freePorts(1);
  const args = [command, "serve", "memory:", "--port", String(port)];
  const child = spawn(process.execPath, args, { env: { HOME: directory }, stdio: "ignore" });
  const exited = once(child, "exit");
  try {
    while ((await fetch(`http://127.0.0.1:${port}/readyz`).catch(() => undefined))?.ok !== true) {
      if (child.exitCode !== null) throw new Error("engenho serve exited before it was ready");
      await sleep(50);
    }
    return usageOf([`/proc/${child.pid}`]);
  } finally {
    child.kill();
    await exited;
    await rm(directory, { recursive: true });
  }
}

async function startCluster(): Promise<Usage> {
  if (server === undefined || storage === undefined) throw new Error("kube-apiserver is missing");
  await using plane = await startControlPlane({ server, etcd: storage });
  // Both etcd and kube-apiserver have etcd's client URL among their arguments.
  const [endpoint = ""] = plane.etcd.endpoints;
  const isOwn = (directory: string): boolean => {
    try {
      const [program = "", ...args] = readFileSync(`${directory}/cmdline`, "utf8").split("\0");
      return [server.path, storage.path].includes(program) && args.join().includes(endpoint);
    } catch {
      // The process has exited since it was listed.
      return false;
    }
  };
  const processes = globSync("/proc/[0-9]*").filter(isOwn);
  if (processes.length !== 2) throw new Error("cannot find etcd and kube-apiserver in /proc");
  return usageOf(processes);
}

function startUp(name: string, measures: "seconds" | "memory"): BenchCase {
  const contestant = (who: string, start: () => Promise<Usage>): Contestant => ({
    name: who,
    async open() {
      if (measures === "memory") return { run: () => {}, bytes: (await start()).bytes };
      let seconds = 0;
      return {
        run: async () => void (seconds = (await start()).cpuSeconds),
        figure: () => seconds,
      };
    },
  });
  return {
    name,
    measures,
    operations: { full: 1, small: 1, tiny: 1 },
    rounds: { full: 3, small: 1, tiny: 1 },
    subject: contestant("engenho serve memory:", startFace),
    floor: contestant(
      `kube-apiserver ${server?.version} and etcd ${storage?.version}`,
      startCluster,
    ),
    bar: { atMost: 0.33 },
  };
}

const sdkProgram = `
  import { readFileSync } from "node:fs";
  import { createInMemoryBackend } from "@engenho/sdk";
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  for (const text of readFileSync(process.argv[1], "utf8").split("---\\n")) {
    await store.apply("yaml", new TextEncoder().encode(text));
  }
  await store.close();
`;

function applier(name: string, argsFor: (file: string) => readonly string[]): Contestant {
  return {
    name,
    async open(operations) {
      const directory = await mkdtemp(join(tmpdir(), "engenho-bench-"));
      const file = join(directory, "all.yaml");
      const manifests = Array.from(
        { length: operations },
        (_, index) =>
          `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: map-${index}\ndata:\n  key: value\n`,
      );
      await writeFile(file, manifests.join("---\n"));
      let seconds = 0;
      return {
        async run() {
          seconds = await cpuSecondsOf(argsFor(file));
        },
        figure: () => seconds,
        close: () => rm(directory, { recursive: true }),
      };
    },
  };
}

/**
 * It has no target, because the SDK alone neither validates objects nor tracks their field owners.
 * The cases of `kubectl apply` compare that work with a server that does it too.
 */
const commandApply: BenchCase = {
  name: "engenho apply to memory:, CPU time",
  measures: "seconds",
  operations: { full: 2_000, small: 200, tiny: 2 },
  rounds: { full: 5, small: 3, tiny: 1 },
  subject: applier("engenho apply", (file) => [command, "apply", "-f", file, "-s", "memory:"]),
  floor: applier("the SDK alone", (file) => ["--input-type=module", "--eval", sdkProgram, file]),
};

export const processCases: readonly BenchCase[] =
  server === undefined || storage === undefined
    ? [commandApply]
    : [
        startUp("start-up, CPU time", "seconds"),
        startUp("start-up, memory", "memory"),
        commandApply,
      ];
