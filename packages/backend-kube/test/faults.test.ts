/**
 * Checks clients and watches while the cluster's servers are killed. Each fault runs once;
 * `npm run soak` repeats them for ten minutes.
 */

import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ControlPlane } from "@engenho/testbed";
import { type Fault, faultsTable, heapLine, roundLine, runRounds } from "@engenho/testbed/faults";
import { expect, onTestFinished, test } from "vitest";
import { configMap, controlPlane, eventsOf, open, refOf, textOf } from "./support.ts";

const cluster = await controlPlane();
const mostHeapGrowth = 20e6;

const faults: readonly Fault<{ readonly plane: ControlPlane }>[] = [
  {
    name: "kill -9 of the kube-apiserver",
    async strike({ plane }) {
      await plane.kill();
      await plane.start();
    },
  },
  {
    name: "restart of the kube-apiserver",
    async strike({ plane }) {
      // If writes stall, these times show whether the server was slow or the client failed to
      // reconnect.
      const began = performance.now();
      await plane.kill("SIGTERM");
      console.log(`ended after ${Math.round(performance.now() - began)} ms`);
      await plane.start();
      console.log(`ready after ${Math.round(performance.now() - began)} ms`);
    },
  },
  {
    name: "kill -9 of its etcd",
    async strike({
      plane: {
        etcd: { members },
      },
    }) {
      await Promise.all(members.map((member) => member.kill()));
      await Promise.all(members.map((member) => member.start()));
    },
  },
];

test.skipIf(cluster === undefined)(
  "results and watch events stay correct while servers are killed",
  { timeout: 900_000 },
  async () => {
    if (cluster === undefined) return;
    const seed = Number(process.env["SEED"]);
    console.log(`seed ${seed}`);
    const handle = () => open(cluster, { kinds: ["ConfigMap"], timeoutMs: 10_000 });
    const handles = [await handle(), await handle(), await handle()] as const;
    const { rounds, heapGrowth } = await runRounds(
      faults,
      { system: { plane: cluster }, healthy: () => cluster.etcd.healthy(), handles },
      {
        seed,
        minutes: process.env["SOAK"] === "true" ? 10 : 0,
        progress: (round) => console.log(roundLine(round)),
      },
    );
    console.log([...faultsTable(rounds), heapLine({ rounds, heapGrowth })].join("\n"));
    expect(rounds.flatMap(({ violations }) => violations)).toEqual([]);
    expect(heapGrowth).toBeLessThan(mostHeapGrowth);
  },
);

test.skipIf(cluster === undefined)(
  "a store follows a cluster that is restored from a backup",
  async () => {
    const [member] = cluster?.etcd.members ?? [];
    if (cluster === undefined || member === undefined) return;
    const backup = await mkdtemp(join(tmpdir(), "engenho-backup-"));
    onTestFinished(() => rm(backup, { recursive: true }));
    const store = await open(cluster, { store: "restored", reads: "read-your-writes" });
    await store.apply("yaml", configMap("kept", "before"));
    member.pause();
    await cp(member.dataDirectory, backup, { recursive: true });
    member.resume();
    // More writes than a starting server makes, so that its resourceVersion stays below the
    // store's.
    for (let i = 0; i < 100; i++) await store.apply("yaml", configMap("kept", `lost ${i}`));
    const events = await eventsOf(store, "ConfigMap");
    await cluster.kill();
    await member.kill();
    await rm(member.dataDirectory, { recursive: true });
    await cp(backup, member.dataDirectory, { recursive: true });
    await member.start();
    await cluster.start();
    await expect.poll(() => events).toEqual(["added", "reset", "added"]);
    expect(await textOf(store, refOf("kept"))).toContain("before");
    await store.apply("yaml", configMap("kept", "after"));
    expect(await textOf(store, refOf("kept"))).toContain("after");
  },
);
