/**
 * The time and memory that the transactions of kube-apiserver cost each server, with one watcher.
 */

import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { Load } from "./load.ts";
import { configMap, face, reference, type ServerKind } from "./servers.ts";

function loneWriter(kind: ServerKind): Contestant {
  return {
    name: kind.name,
    async open(operations) {
      const server = await kind.start();
      const load = new Load(server);
      return {
        run: () => load.createAndUpdate(1, operations),
        after: () => server.idle(),
        async close() {
          load[Symbol.dispose]();
          await server[Symbol.asyncDispose]();
        },
      };
    },
  };
}

function cpuOf(kind: ServerKind, clients: number): Contestant {
  return {
    name: kind.name,
    async open(operations) {
      const server = await kind.start();
      const load = new Load(server);
      await load.createAndUpdate(64, 3 * operations);
      await server.idle();
      let seconds = 0;
      return {
        async run() {
          const before = server.cpuSeconds();
          await load.createAndUpdate(clients, operations);
          await server.idle();
          seconds = server.cpuSeconds() - before;
        },
        figure: () => (seconds / operations) * 1_000,
        async close() {
          load[Symbol.dispose]();
          await server[Symbol.asyncDispose]();
        },
      };
    },
  };
}

function memoryOf(
  name: string,
  kind: ServerKind,
  work: (load: Load, operations: number) => Promise<void>,
): Contestant {
  return {
    name,
    async open(operations) {
      await using server = await kind.start();
      using load = new Load(server);
      await work(load, operations);
      await server.idle();
      return { run: () => {}, bytes: server.residentBytes() };
    },
  };
}

function cpuCase(clients: number, atMost: number): BenchCase {
  return {
    name: `the server's CPU time for 1,000 transactions, ${clients} at once`,
    measures: "seconds",
    operations: { full: 4_000, small: 4_000, tiny: 4 },
    rounds: { full: 3, small: 3, tiny: 1 },
    subject: cpuOf(face, clients),
    floor: cpuOf(reference, clients),
    bar: { atMost },
  };
}

async function bothLoads(load: Load, operations: number): Promise<void> {
  await load.createAndUpdate(1, operations / 4);
  await load.createAndUpdate(64, (operations * 3) / 4);
}

const growthOfFace: Contestant = {
  name: face.name,
  async open(operations) {
    await using server = await face.start();
    using load = new Load(server);
    await server.idle();
    const empty = server.residentBytes();
    await bothLoads(load, operations);
    await server.idle();
    return { run: () => {}, bytes: server.residentBytes() - empty };
  },
};

/** Each transaction stores one value, and the older values stay as history. */
const storedBytes: Contestant = {
  name: "the stored values, with their history",
  open: (operations) => ({ run: () => {}, bytes: operations * configMap("map-0-00-000").length }),
};

export const transactionCases: readonly BenchCase[] = [
  {
    name: "transactions of one client",
    measures: "rate",
    unit: "transactions/s",
    operations: { full: 2_000, small: 1_000, tiny: 4 },
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: loneWriter(face),
    floor: loneWriter(reference),
    bar: { atLeast: 0.7 },
  },
  cpuCase(1, 1.5),
  cpuCase(64, 2),
  {
    name: "resident memory after such transactions",
    measures: "memory",
    operations: { full: 32_000, small: 16_000, tiny: 8 },
    rounds: { full: 1, small: 1, tiny: 1 },
    subject: memoryOf(face.name, face, bothLoads),
    floor: memoryOf(reference.name, reference, bothLoads),
    // No target: the empty face, which is mostly Node itself, is larger than etcd under this load.
  },
  {
    name: "growth of resident memory during such transactions",
    measures: "memory",
    operations: { full: 32_000, small: 16_000, tiny: 8 },
    rounds: { full: 1, small: 1, tiny: 1 },
    subject: growthOfFace,
    floor: storedBytes,
    bar: { atMost: 4 },
  },
  {
    name: "resident memory after updates of 1,000 keys",
    measures: "memory",
    operations: { full: 500_000, small: 150_000, tiny: 10 },
    rounds: { full: 1, small: 1, tiny: 1 },
    subject: memoryOf(face.name, face, (load, operations) => load.updateAndCompact(operations)),
    floor: memoryOf("the same after a fifth of the updates", face, (load, operations) =>
      load.updateAndCompact(operations / 5),
    ),
    bar: { atMost: 1.1 },
  },
];
