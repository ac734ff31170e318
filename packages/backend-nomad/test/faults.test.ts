/**
 * Clients and watches on three real servers, through leader crashes and garbage collection.
 * `SOAK=true` runs for five minutes.
 */

import { type Nomad, startNomad } from "@engenho/testbed";
import { type Fault, faultsTable, heapLine, roundLine, runRounds } from "@engenho/testbed/faults";
import { expect, test } from "vitest";
import { openWithPrefix } from "../src/create-nomad-backend.ts";
import { readTestJob, writeTestJob } from "../src/testing/test-jobs.ts";
import { server } from "./support.ts";

const maxHeapGrowth = 30e6;
const isSoak = process.env["SOAK"] === "true";

const leaderCrash: Fault<{ readonly nomad: Nomad }> = {
  name: "the leader is killed",
  async strike({ nomad, written }) {
    await (await nomad.leader()).kill();
    await written(20);
    await nomad.start();
  },
};

const garbageCollection: Fault<{ readonly nomad: Nomad }> = {
  name: "stopped jobs are garbage-collected",
  async strike({ nomad, written }) {
    for (let round = 0; round < 5; round++) {
      await written(10);
      await nomad.request("POST", "system/gc");
    }
  },
};

test.skipIf(server === undefined)(
  "no acknowledged write is lost and no watch misses a change",
  { timeout: 900_000 },
  async () => {
    const seed = Number(process.env["SEED"]);
    console.log(`seed ${seed}`);
    await using nomad = await startNomad({ server, size: 3 });
    const open = (index: number) =>
      openWithPrefix({ address: nomad.agents[index]?.address ?? "" }, "", "linearizable");
    const { rounds, heapGrowth } = await runRounds(
      isSoak ? [leaderCrash, garbageCollection] : [leaderCrash],
      {
        system: { nomad },
        healthy: () => nomad.start(),
        handles: [await open(0), await open(1), await open(2)],
        manifest: { write: writeTestJob, read: readTestJob },
      },
      { seed, minutes: isSoak ? 5 : 0, progress: (round) => console.log(roundLine(round)) },
    );
    console.log([...faultsTable(rounds), heapLine({ rounds, heapGrowth })].join("\n"));
    expect(rounds.flatMap(({ violations }) => violations)).toEqual([]);
    expect(heapGrowth).toBeLessThan(maxHeapGrowth);
  },
);
