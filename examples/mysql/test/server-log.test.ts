/** PostgreSQL logs the text of every statement that fails, which must not hold a manifest. */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createSqlPlugin, postgresDialect, type SqlPlugin, type SqlValue } from "@engenho/sdk/sql";
import { findServer, type Postgres, postgres, startPostgres } from "@engenho/testbed";
import { Client, type QueryResult } from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { plugin } from "./postgres-plugin.ts";
import { names, onPostgres, open, openStore, patiently, put } from "./support.ts";

// Its unit has seven bytes, so that the base64 of the unit appears at any alignment.
const secret = "sesame!".repeat(20);
const spellings = (["utf8", "hex", "base64"] as const).map((encoding) =>
  Buffer.from("sesame").toString(encoding),
);

function readLog(database: Postgres): string {
  return readFileSync(join(database.socketDirectory, "postgres.log"), "utf8");
}

test.skipIf(onPostgres.server === undefined)(
  "failed writes leave no manifest in the log",
  async () => {
    await using database = await startPostgres(await findServer(postgres));
    await database.sql(`${plugin.schemaSql} CREATE ROLE shop LOGIN;
    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO shop`);
    await using store = await openStore(plugin, database.address.replace("postgres@", "shop@"));
    await put(store, "a", secret);
    const snapshot = await store.snapshot();

    await database.sql("REVOKE INSERT ON engenho_sql_entries FROM shop");
    await expect(put(store, "b", secret)).rejects.toMatchObject({ code: "permission_denied" });
    await expect(store.restore(snapshot)).rejects.toMatchObject({ code: "permission_denied" });

    // The trigger holds a write inside its statement, where a fast shutdown then ends it.
    await database.sql(`GRANT INSERT ON engenho_sql_entries TO shop;
    CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(600); END';
    CREATE TRIGGER hold BEFORE INSERT ON engenho_sql_entries EXECUTE FUNCTION hold()`);
    const writing = put(store, "c", secret).catch((error: unknown) => error);
    const held = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    await expect.poll(() => database.sql(held), patiently).toBe("1");
    // The server runs pg_ctl itself, because its pid file is valid only in its own PID namespace.
    const stop = `"${join(dirname(database.psql), "pg_ctl")}" stop --pgdata=. --no-wait`;
    await Promise.allSettled([database.sql(`COPY (SELECT WHERE false) TO PROGRAM '${stop}'`)]);
    expect(await writing).toMatchObject({ code: "unavailable" });
    await expect.poll(() => readLog(database), patiently).toContain("system is shut down");

    const log = readLog(database);
    expect(log.match(/INSERT INTO engenho_sql_entries/g)).toHaveLength(3);
    expect(spellings.filter((spelling) => log.includes(spelling))).toEqual([]);
  },
);

type Query = (db: Client, sql: string, values: SqlValue[]) => Promise<QueryResult>;

function pluginWith(query: Query, members: { supportsValues?: boolean } = {}): SqlPlugin {
  return createSqlPlugin({
    ...postgresDialect,
    ...members,
    scheme: "pg",
    async connect({ host, port, user, database }) {
      const db = new Client({ host, port, user, database });
      db.on("error", () => {});
      await db.connect();
      return {
        query: async (sql, values) => (await query(db, sql, values)).rows,
        close: () => db.end(),
      };
    },
  });
}

const drops: Query = (db, sql) => db.query(sql);

/** As pg-promise does by default. */
const fillsIn: Query = (db, sql, values) =>
  db.query(
    sql.replaceAll(/\$(\d+)/g, (_, number: string) => {
      const bytes = values[Number(number) - 1] as Buffer;
      return `'\\x${bytes.toString("hex")}'::bytea`;
    }),
  );

describe.skipIf(onPostgres.server === undefined)("a plugin", () => {
  let database: Postgres;
  beforeAll(async () => void (database = await startPostgres(await findServer(postgres))));
  afterAll(() => database.close());

  test.for([
    ["drops values", pluginWith(drops)],
    ["drops values that it claims to pass", pluginWith(drops, { supportsValues: true })],
    ["fills values into the text", pluginWith(fillsIn, { supportsValues: true })],
  ] as const)("that %s reads, and its writes are refused", async ([name, tested]) => {
    const address = `${database.address}?store=${encodeURIComponent(name)}`;
    const writer = await open(plugin, address);
    await put(writer, "a", secret);
    const store = await open(tested, address);
    const snapshot = await store.snapshot();
    // Any statement that reaches this table fails, and is logged.
    await database.sql("ALTER TABLE engenho_sql_entries ADD CONSTRAINT no CHECK (false) NOT VALID");
    const results = await Promise.allSettled([put(store, "b", secret), store.restore(snapshot)]);
    await database.sql("ALTER TABLE engenho_sql_entries DROP CONSTRAINT no");

    expect(readLog(database)).not.toContain("INSERT INTO engenho_sql_entries");
    expect(spellings.filter((spelling) => readLog(database).includes(spelling))).toEqual([]);
    const reason = expect.stringContaining("(await db.query(sql, values)).rows");
    const refusal = { reason: { code: "internal", outcome: "none", retryable: false, reason } };
    expect(results).toMatchObject([refusal, refusal]);
    await put(writer, "c");
    expect(await names(store)).toEqual(["a", "c"]);
  });

  test("is probed once, at its first write, and a lost connection is not taken for its fault", async () => {
    let probes = 0;
    const tested = pluginWith(async (db, sql, values) => {
      if (sql.includes("current_query") && ++probes === 1)
        await db.query("SELECT pg_terminate_backend(pg_backend_pid())");
      return db.query(sql, values);
    });
    const store = await open(tested, `${database.address}?store=probed`);
    expect([await names(store), probes]).toEqual([[], 0]);
    await expect(put(store, "a")).rejects.toMatchObject({ code: "unavailable", outcome: "none" });
    for (const name of ["a", "b", "c"]) await put(store, name);
    expect([await names(store), probes]).toEqual([["a", "b", "c"], 2]);
  });
});
