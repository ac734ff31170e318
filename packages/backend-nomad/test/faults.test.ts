/**
 * Clients and watches on three real servers, through leader crashes and garbage collection.
 * `SOAK=true` runs for five minutes.
 */

import { type Nomad, startNomad } from "@engenho/testbed";
import { type Fault, faultsTable, heapLine, roundLine, runRounds } from "@engenho/testbed/faults";
import { expect, test } from "vitest";
import { openNomadBackend } from "../src/create-nomad-backend.ts";
import { readTestJob, writeTestJob } from "../src/testing/test-jobs.ts";
import { server } from "./support.ts";

const maxHeapGrowth = 30e6;
const patient = { timeout: 30_000 };
const isSoak = process.env["SOAK"] === "true";

const leaderCrash: Fault<{ readonly nomad: Nomad }> = {
  name: "the leader is killed",
  async strike({ nomad, written }) {
    await (await nomad.leader()).kill();
    await written(20);
    await nomad.start();
  },
};

/**
 * The clients pause, because Nomad picks the stopped jobs first and later removes them by name,
 * even if one has been registered again in between.
 */
const garbageCollection: Fault<{ readonly nomad: Nomad }> = {
  name: "stopped jobs are garbage-collected",
  async strike({ nomad, written, paused }) {
    let removed = 0;
    for (let round = 0; round < 5; round++) {
      await written(10);
      await paused(async () => void (removed += await collectGarbage(nomad)));
    }
    expect(removed).toBeGreaterThan(0);
  },
};

/** Returns how many of the store's jobs were removed. */
async function collectGarbage(nomad: Nomad): Promise<number> {
  const jobs = async () =>
    (await nomad.request<{ ID: string }[]>("GET", "jobs")).map(({ ID }) => ID);
  const before = await jobs();
  // The collection runs in the background. It has ended when this job is gone.
  const manifest = { format: "json", kind: "Job", name: "marker", value: "" } as const;
  const { Job } = JSON.parse(writeTestJob(manifest));
  const { EvalID } = await nomad.request<{ EvalID: string }>("POST", "jobs", {
    Job: { ...Job, Stop: true },
  });
  await expect
    .poll(() => nomad.request("GET", `evaluation/${EvalID}`), patient)
    .toMatchObject({ Status: "complete" });
  await nomad.request("PUT", "system/gc");
  await expect.poll(jobs, patient).not.toContain("marker");
  return before.length - (await jobs()).length;
}

test.skipIf(server === undefined)(
  "no acknowledged write is lost and no watch misses a change",
  { timeout: 900_000 },
  async () => {
    const seed = Number(process.env["SEED"]);
    console.log(`seed ${seed}`);
    await using nomad = await startNomad({ server, size: 3 });
    const open = (index: number) =>
      openNomadBackend({ address: nomad.agents[index]?.address ?? "" }, { reads: "linearizable" });
    const { rounds, heapGrowth } = await runRounds(
      [leaderCrash, garbageCollection],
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
