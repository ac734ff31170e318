/** What one command costs on a large directory, which it must load first. */

import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { promisify } from "node:util";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { filledDirectory } from "./etcd-face/starts.ts";
import { command } from "./face/built-command.ts";

/** Node's `maxRSS` would include the memory that the process had as a fork of this one. */
const reportUsage = `
  import { readFileSync } from "node:fs";
  process.on("exit", () => {
    const { user, system } = process.cpuUsage();
    console.error("cpu:", user + system, readFileSync("/proc/self/status", "utf8"));
  });`;
const preload = ["--import", `data:text/javascript,${encodeURIComponent(reportUsage)}`];

const argumentsOf = {
  get: (store: string) => ["get", "pod", "pod-0", "-n", "team-0", "--store", store],
  snapshot: (store: string) => ["snapshot", store, `${store}.snapshot`],
};

const readers = {
  "CPU time": (usage: string) => Number(/cpu: (\d+)/.exec(usage)?.[1]) / 1e6,
  "peak memory": (usage: string) => Number(/VmHWM:\s*(\d+)/.exec(usage)?.[1]) * 1024,
};

/** By their number of objects. Filling one takes longer than measuring it. */
const stores = new Map<number, string>();

function commandCase(
  name: keyof typeof argumentsOf,
  measure: keyof typeof readers,
  count: number,
): BenchCase {
  const subject: Contestant = {
    name: `engenho ${name}`,
    async open(objects) {
      const store = stores.get(objects) ?? (await filledDirectory(objects)).address;
      stores.set(objects, store);
      const args = [...preload, command, ...argumentsOf[name](store)];
      let usage = "";
      return {
        run: async () => (usage = (await promisify(execFile)(process.execPath, args)).stderr),
        after: () => rm(`${store}.snapshot`, { force: true }),
        figure: () => readers[measure](usage),
      };
    },
  };
  return {
    name: `${measure} of ${name}, in a store of ${count.toLocaleString("en")}`,
    // A case that measures "memory" would fill a new store for each round.
    measures: "seconds",
    unit: measure === "CPU time" ? "s" : "bytes",
    operations: { full: count, small: Math.ceil(count / 10), tiny: 1 },
    rounds: { full: measure === "CPU time" ? 3 : 1, small: 1, tiny: 1 },
    subject,
  };
}

const counts = [1, 10_000, 100_000];

export const cases: readonly BenchCase[] = [
  ...counts.map((count) => commandCase("get", "CPU time", count)),
  ...counts.map((count) => commandCase("get", "peak memory", count)),
  commandCase("snapshot", "peak memory", 100_000),
];
