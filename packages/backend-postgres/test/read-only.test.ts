/** A database that becomes read-only while a write is in flight. */

import type { StoreBackend } from "@engenho/sdk";
import {
  findServer,
  pgbouncer,
  type Postgres,
  serverForTests,
  startPgBouncer,
} from "@engenho/testbed";
import { Client } from "pg";
import { describe, expect, test } from "vitest";
import { names, open, patiently, put, server, start } from "./support.ts";

const pooler = await serverForTests(pgbouncer);

/** It applies to running sessions too, and is no commit that could wait for a standby. */
async function setReadOnly(database: Postgres, value: "on" | "off"): Promise<void> {
  await database.sql(`ALTER SYSTEM SET default_transaction_read_only = ${value}`);
  await database.sql("SELECT pg_reload_conf()");
  await expect.poll(() => database.sql("SHOW transaction_read_only"), patiently).toBe(value);
}

/** Ends the session of a write once it waits for this event, in a database that is read-only. */
async function loseWrite(database: Postgres, store: StoreBackend, event: string): Promise<void> {
  const failed = put(store, "lost").catch((error: unknown) => error);
  const waiting = `FROM pg_stat_activity WHERE wait_event = '${event}'`;
  await expect.poll(() => database.sql(`SELECT count(*) ${waiting}`), patiently).toBe("1");
  await setReadOnly(database, "on");
  await database.sql(`SELECT pg_terminate_backend(pid) ${waiting}`);
  expect(await failed).toMatchObject({ outcome: "unknown" });
}

async function loseBlockedWrite(database: Postgres, store: StoreBackend): Promise<void> {
  const administrator = new Client(database.address);
  await administrator.connect();
  await administrator.query("BEGIN; SELECT FROM engenho.engenho_stores FOR UPDATE");
  await loseWrite(database, store, "transactionid");
  await administrator.end();
}

describe.skipIf(server === undefined)("on a read-only PostgreSQL", () => {
  test.for([
    { replication: "without standbys", settings: {} },
    { replication: "with a synchronous standby", settings: { synchronous_standby_names: "gone" } },
  ])("reads go on $replication, and the next write raises the fence", async ({ settings }) => {
    await using database = await start({ settings: { ...settings, synchronous_commit: "local" } });
    await database.sql("CREATE ROLE app LOGIN; CREATE SCHEMA engenho AUTHORIZATION app");
    const store = await open(`${database.address}?user=app&timeout=60s`);
    await put(store, "a");
    await loseBlockedWrite(database, store);
    await expect.poll(() => names(store), patiently).toEqual(["a"]);
    await expect(put(store, "b")).rejects.toMatchObject({ code: "unavailable", outcome: "none" });
    expect(await names(store)).toEqual(["a"]);
    await setReadOnly(database, "off");
    await put(store, "b");
    expect(await database.sql("SELECT fence FROM engenho.engenho_stores")).toBe("1");
  });

  test("a commit that no synchronous standby has confirmed holds up reads", async () => {
    await using database = await start({ settings: { synchronous_standby_names: "gone" } });
    await open(database.address, { PGOPTIONS: "--synchronous_commit=local" });
    const store = await open(`${database.address}?timeout=60s`);
    await loseWrite(database, store, "SyncRep");
    await expect
      .poll(() => database.sql("SELECT count(*) FROM engenho.engenho_entries"), patiently)
      .toBe("1");
    await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
  });

  test.skipIf(pooler === undefined)(
    "a write that was lost behind a pooler holds up reads",
    async () => {
      await using database = await start();
      await using bouncer = await startPgBouncer(await findServer(pgbouncer), database.port);
      const store = await open(`${bouncer.address}?timeout=60s`);
      await loseBlockedWrite(database, store);
      await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
      await setReadOnly(database, "off");
      await expect.poll(() => names(store), patiently).toEqual([]);
    },
  );
});
