/** Clients and watches of a cluster that forgets, restarts and collects: each fault once; `npm run soak` goes on for ten minutes. */

import { everyReading, type Nomad, type NomadReadings, startNomad } from "@engenho/testbed";
import { type Fault, faultsTable, heapLine, roundLine, runRounds } from "@engenho/testbed/faults";
import { expect, onTestFinished, test } from "vitest";
import { openWithPrefix } from "../src/create-nomad-backend.ts";
import { manifest } from "./manifest.ts";

const mostHeapGrowth = 30e6;

/** More than the server remembers of. */
function writeOthers(nomad: Nomad): void {
  const TaskGroups = [{ Name: "all", Count: 1, Tasks: [] }];
  for (let count = 0; count < 150; count++)
    nomad.cluster().register({ Job: { ID: `other-${count % 5}`, TaskGroups, count } }, "default");
}

const faults: readonly Fault<{ readonly nomad: Nomad }>[] = [
  {
    name: "restart",
    async strike({ nomad }) {
      await nomad.stop();
      await nomad.start();
    },
  },
  {
    name: "connections lost, and what they would have told forgotten",
    async strike({ nomad }) {
      await nomad.stop();
      writeOthers(nomad);
      await nomad.start();
      writeOthers(nomad);
    },
  },
  {
    name: "stopped jobs collected, again and again",
    async strike({ nomad, written }) {
      for (let round = 0; round < 10; round++) {
        await written(10);
        nomad.cluster().collect();
      }
    },
  },
];

const isSoak = process.env["SOAK"] === "true";

test.each([
  ["likely", everyReading[0]] as const,
  ...(isSoak ? [["other", everyReading.at(-1)] as const] : []),
])(
  "what clients and watches are told is true through all faults, under the %s readings",
  { timeout: 900_000 },
  async (_, readings) => {
    const seed = Number(process.env["SEED"]);
    console.log(`seed ${seed}`);
    const nomad = await startNomad({ readings: readings as NomadReadings, heartbeatMs: 500 });
    onTestFinished(() => nomad.close());
    const open = () => openWithPrefix({ address: nomad.address }, "", "linearizable");
    const handles = [await open(), await open(), await open()] as const;
    const { rounds, heapGrowth } = await runRounds(
      faults,
      { system: { nomad }, healthy: async () => {}, handles, manifest },
      {
        seed,
        minutes: isSoak ? 5 : 0,
        progress: (round) => console.log(roundLine(round)),
      },
    );
    console.log([...faultsTable(rounds), heapLine({ rounds, heapGrowth })].join("\n"));
    expect(rounds.flatMap(({ violations }) => violations)).toEqual([]);
    expect(heapGrowth).toBeLessThan(mostHeapGrowth);
  },
);
