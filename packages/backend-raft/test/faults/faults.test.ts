/**
 * Runs clients and watches on a real cluster through each fault once. `npm run soak` continues for
 * ten minutes.
 */

import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";
import { faultsTable, heapLine, roundLine } from "@engenho/testbed/faults";
import { runFaults } from "./run-faults.ts";

const server = await serverForTests(etcd);
const isCi = process.env["CI"] === "true";
const mostHeapGrowth = 20e6;

test.skipIf(server === undefined)(
  "clients and watches observe a consistent history under every fault",
  { timeout: 480_000 },
  async () => {
    if (server === undefined) return;
    const seed = Number(process.env["SEED"]);
    console.log(`seed ${seed}: npm run faults -- raft --seed ${seed}`);
    const result = await runFaults({
      server,
      seed,
      minutes: 0,
      progress: (round) => console.log(roundLine(round)),
    });
    console.log([...faultsTable(result.rounds), heapLine(result)].join("\n"));
    expect(result.rounds.flatMap(({ violations }) => violations)).toEqual([]);
    const ofCompaction = result.rounds.filter(({ fault }) => fault === "compaction under watch");
    expect(ofCompaction.every(({ resets }) => resets > 0)).toBe(true);
    const ofFullDisk = result.rounds.filter(({ fault }) => fault === "full disk");
    expect(ofFullDisk.every(({ refused }) => refused > 0)).toBe(true);
    expect(result.heapGrowth).toBeLessThan(mostHeapGrowth);
    if (result.leftOut !== undefined) console.warn(`left out: ${result.leftOut}`);
    expect(isCi ? result.leftOut : undefined).toBeUndefined();
  },
);
