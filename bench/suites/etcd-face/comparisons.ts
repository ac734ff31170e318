/**
 * The face beside itself: with and without idle watchers, and beside the built checkout that
 * `ENGENHO_BASELINE` names.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Postgres, startPostgres } from "@engenho/testbed";
import type { BenchCase, Contestant, Trial } from "../../src/bench-case.ts";
import { command } from "../face/built-command.ts";
import { makeDirectory } from "../fs/directories.ts";
import { Load } from "./load.ts";
import { baselineCommand, postgresServer, startFaceOf } from "./servers.ts";

type Store = "PostgreSQL" | "a journaled directory";

interface Work {
  readonly store: Store;
  readonly valueFor?: (name: string) => string;
  prepare(load: Load, operations: number, database: Postgres | undefined): Promise<Trial>;
}

function contestant(name: string, bin: string, work: Work): Contestant {
  return {
    name,
    async open(operations) {
      const database = work.store === "PostgreSQL" ? await startDatabase() : undefined;
      const address = database?.address ?? `dir:${join(makeDirectory(), "store")}?journal=true`;
      const server = await startFaceOf(bin, address);
      const load = new Load(server, work.valueFor);
      return {
        ...(await work.prepare(load, operations, database)),
        async close() {
          load[Symbol.dispose]();
          await server[Symbol.asyncDispose]();
          await database?.close();
        },
      };
    },
  };
}

function startDatabase(): Promise<Postgres> {
  if (postgresServer === undefined) throw new Error("PostgreSQL is missing");
  return startPostgres(postgresServer);
}

function updates(store: Store, clients: number, watchers = 0): Work {
  return {
    store,
    async prepare(load, operations) {
      await load.watchOtherKeys(watchers);
      // Rounds are short, so that both sides meet the same noise. V8 needs longer to warm up.
      await load.update(32, 2_000, 4);
      return { run: () => load.update(clients, operations, 4) };
    },
  };
}

const lists: Work = {
  store: "PostgreSQL",
  async prepare(load, operations) {
    await load.update(64, operations, Infinity);
    return { run: () => load.list(500) };
  },
};

/** Real JSON with descriptions, because repeated text would flatter the compression. */
const schemaText = readFileSync(
  join(import.meta.dirname, "../../../docs/driver-protocol.schema.json"),
  "utf8",
);

const wal: Work = {
  store: "PostgreSQL",
  valueFor: () => schemaText.slice(0, 12_000),
  async prepare(load, operations, database) {
    const position = async (): Promise<number> =>
      Number(await database?.sql("SELECT pg_current_wal_lsn() - '0/0'"));
    let bytes = 0;
    return {
      async run() {
        const before = await position();
        await load.update(1, operations);
        bytes = (await position()) - before;
      },
      figure: () => bytes / operations,
    };
  },
};

function rateCase(name: string, unit: string, operations: number): Omit<BenchCase, "subject"> {
  return {
    name: `compared: ${name}`,
    measures: "rate",
    unit,
    operations: { full: operations, small: operations, tiny: 4 },
    rounds: { full: 31, small: 7, tiny: 1 },
  };
}

function baselineCases(bin: string): readonly BenchCase[] {
  const both = (work: Work) => ({
    subject: contestant("this checkout", command, work),
    floor: contestant("the baseline", bin, work),
  });
  const updateCase = (store: Store, clients: number): BenchCase => ({
    ...rateCase(`updates on ${store}, ${clients} at once`, "updates/s", clients === 1 ? 200 : 640),
    ...both(updates(store, clients)),
  });
  return [
    updateCase("PostgreSQL", 1),
    updateCase("a journaled directory", 1),
    updateCase("PostgreSQL", 32),
    updateCase("a journaled directory", 32),
    { ...rateCase("lists in pages of 500", "keys/s", 10_000), ...both(lists) },
    {
      ...rateCase("WAL for objects of 12 kB", "bytes/write", 60),
      ...both(wal),
      rounds: { full: 3, small: 1, tiny: 1 },
    },
  ];
}

export const comparisonCases: readonly BenchCase[] = [
  ...(baselineCommand === undefined ? [] : baselineCases(baselineCommand)),
  {
    ...rateCase("updates beside 10,000 watchers of other keys", "updates/s", 200),
    subject: contestant("with the watchers", command, updates("a journaled directory", 1, 10_000)),
    floor: contestant("without them", command, updates("a journaled directory", 1)),
    bar: { atLeast: 0.8 },
  },
];
