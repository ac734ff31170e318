/** PostgreSQL logs the text of every statement that fails, which must not hold a manifest. */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { findServer, postgres, startPostgres } from "@engenho/testbed";
import { expect, test } from "vitest";
import { plugin } from "./postgres-plugin.ts";
import { onPostgres, openStore, patiently, put } from "./support.ts";

// Its unit has seven bytes, so that the base64 of the unit appears at any alignment.
const secret = "sesame!".repeat(20);
const spellings = (["utf8", "hex", "base64"] as const).map((encoding) =>
  Buffer.from("sesame").toString(encoding),
);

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
    const readLog = () => readFileSync(join(database.socketDirectory, "postgres.log"), "utf8");
    expect(await writing).toMatchObject({ code: "unavailable" });
    await expect.poll(readLog, patiently).toContain("system is shut down");

    const log = readLog();
    expect(log.match(/INSERT INTO engenho_sql_entries/g)).toHaveLength(3);
    expect(spellings.filter((spelling) => log.includes(spelling))).toEqual([]);
  },
);
