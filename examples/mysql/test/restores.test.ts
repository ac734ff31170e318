/** Restores of the database under a handle, and restores that take long. */

import { hash } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import type { StoreBackend } from "@engenho/sdk";
import { createSqlPlugin } from "@engenho/sdk/sql";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { spelledOut } from "./spelled-out-plugin.ts";
import { type Database, names, onPostgres, openStore, patiently, put, systems } from "./support.ts";

/** At MySQL's default level, the tests' statements would lock the gaps between their stores. */
const onShop = "USE shop; SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;";

const databases = new Map<string, Database>();
beforeAll(async () => {
  for (const { name, server, start } of systems)
    if (server !== undefined) databases.set(name, await start(server));
});
afterAll(() => Promise.all([...databases.values()].map((database) => database.close())));

// The tests mostly wait, each on a store of its own.
for (const { name, plugin, server } of systems) {
  describe.skipIf(server === undefined).concurrent(`on ${name}`, () => {
    const isPostgres = name === onPostgres.name;
    const open = (query: string): Promise<StoreBackend> =>
      openStore(plugin, `${databases.get(name)?.address}?store=${query}`);
    const sql = async (text: string): Promise<unknown> =>
      await databases.get(name)?.sql(isPostgres ? text : `${onShop} ${text}`);
    const rowsOf = (store: string): string => `store_id = '${hash("sha256", store)}'`;

    /** Saves a store's rows, and returns the steps of a tool that restores table by table. */
    async function backUp(store: string) {
      await sql(`CREATE TABLE ${store}_head AS SELECT * FROM engenho_sql_stores WHERE ${rowsOf(store)};
        CREATE TABLE ${store}_entries AS SELECT * FROM engenho_sql_entries WHERE ${rowsOf(store)}`);
      const dropEntries = `DELETE FROM engenho_sql_entries WHERE ${rowsOf(store)};`;
      const head = `DELETE FROM engenho_sql_log WHERE ${rowsOf(store)};
        DELETE FROM engenho_sql_stores WHERE ${rowsOf(store)};
        INSERT INTO engenho_sql_stores SELECT * FROM ${store}_head;`;
      const entries = `INSERT INTO engenho_sql_entries SELECT * FROM ${store}_entries;`;
      return {
        headAlone: () => sql(`BEGIN; ${dropEntries} ${head} COMMIT`),
        headOverNewerEntries: () => sql(`BEGIN; ${head} COMMIT`),
        entries: () => sql(`BEGIN; ${dropEntries} ${entries} COMMIT`),
      };
    }

    /** Leaves only the random part of the commit id, as in old data. */
    const dropCount = (store: string): Promise<unknown> =>
      sql(
        `UPDATE engenho_sql_stores SET commit_id = SUBSTR(commit_id, 1, 24) WHERE ${rowsOf(store)}`,
      );

    test("a store whose entries have not arrived yet is refused until they have", async () => {
      await using store = await open("parallel");
      for (const id of ["a", "b", "c"]) await put(store, id);
      await store.delete({ kind: "ConfigMap", namespace: "default", name: "c" });
      const backup = await backUp("parallel");
      await put(store, "later");
      await backup.headAlone();
      await expect(open("parallel")).rejects.toThrow(/only 0 of the store's 2 entries/);
      await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
      await backup.entries();
      await vi.waitFor(async () => expect(await names(store)).toEqual(["a", "b"]), patiently);
    });

    test("so is one whose entries are still those from before the restore", async () => {
      await using store = await open("newer");
      await put(store, "a", "saved");
      const backup = await backUp("newer");
      await put(store, "a", "later");
      await backup.headOverNewerEntries();
      const error = await open("newer").then(String, String);
      expect(error).toMatch(/newer than the store's last write/);

      // A dump without a transaction looks the same, and may be the only backup.
      await sql(/UPDATE .*'/.exec(error)?.[0] ?? "no statement");
      await using accepted = await open("newer");
      await put(accepted, "b");
      await using reopened = await open("newer");
      expect(await names(reopened)).toEqual(["a", "b"]);
    });

    test("so is one whose entries have arrived before its row", async () => {
      await using store = await open("early&poll=1h");
      for (const id of ["a", "b"]) await put(store, id);
      const backup = await backUp("early");
      await store.delete({ kind: "ConfigMap", namespace: "default", name: "a" });
      await backup.entries();
      await expect(open("early")).rejects.toThrow(/has 2 entries of a store that had 1/);
    });

    /** Opens a handle before the only entry of its store has arrived. */
    async function openTooEarly(id: string): Promise<StoreBackend> {
      await using first = await open(id);
      await put(first, "a");
      await first.close();
      await dropCount(id);
      const backup = await backUp(id);
      await backup.headAlone();
      const store = await open(`${id}&poll=1h`);
      await backup.entries();
      return store;
    }

    test("without a count, a handle finds late entries after a pause", async () => {
      await using store = await openTooEarly("paused");
      await vi.waitFor(async () => expect(await names(store)).toEqual(["a"]), patiently);
    });

    test("without a count, a handle finds late entries after a conflict", async () => {
      await using store = await openTooEarly("conflicted");
      await expect(put(store, "a", "again")).resolves.toMatchObject({ operation: "replaced" });
    });

    test("a write restores the count each time that it was dropped", async () => {
      await using store = await open("recounted&poll=1h");
      for (const id of ["a", "b"]) {
        await dropCount("recounted");
        await put(store, id);
      }
      await sql(`DELETE FROM engenho_sql_entries WHERE ${rowsOf("recounted")} AND ref LIKE '%/a'`);
      await expect(open("recounted")).rejects.toThrow(/only 1 of the store's 2 entries/);
    });

    test("the error's statement accepts a deletion in SQL, and the count then returns", async () => {
      await using first = await open("edited&poll=1h");
      for (const id of ["a", "b"]) await put(first, id);
      const remove = (id: string): Promise<unknown> =>
        sql(`DELETE FROM engenho_sql_entries WHERE ${rowsOf("edited")} AND ref LIKE '%/${id}'`);
      await remove("a");
      const error = await open("edited").then(String, String);
      await sql(/UPDATE .*'/.exec(error)?.[0] ?? "no statement");
      await using store = await open("edited&poll=1h");
      await put(store, "c");
      await remove("b");
      await expect(open("edited")).rejects.toThrow(/only 1 of the store's 2 entries/);
    });

    test("a load during writes raises no alarm", async () => {
      await using store = await open("busy");
      const loads = (async () => {
        for (let count = 0; count < 15; count++) await (await open("busy")).close();
      })();
      const loading = new AbortController();
      void Promise.allSettled([loads]).then(() => loading.abort());
      for (let count = 0; !loading.signal.aborted; count++) {
        await Promise.all(["a", "b"].map((id) => put(store, id, `${count}`)));
        await store.delete({ kind: "ConfigMap", namespace: "default", name: "a" });
      }
      await loads;
      expect(store.diagnostics().feed).not.toHaveProperty("reloads");
    });

    test("a writer waits for a held store as long as its timeout allows", async () => {
      // InnoDB's locks reach into neighbouring rows, which would hold up the other tests.
      if (!isPostgres) await sql("CREATE DATABASE shop_held");
      const address = `${databases.get(name)?.address}${isPostgres ? "" : "_held"}?store=held`;
      await using patient = await openStore(plugin, `${address}&timeout=2m`);
      await using hasty = await openStore(plugin, `${address}&timeout=4s`);
      const sleep = isPostgres ? "pg_sleep(13)" : "SLEEP(13)";
      const holding = sql(`${isPostgres ? "" : "USE shop_held;"} BEGIN;
        SELECT pos FROM engenho_sql_stores WHERE ${rowsOf("held")} FOR UPDATE;
        SELECT ${sleep}; COMMIT`);
      const sleepers = isPostgres
        ? "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        : "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'";
      await vi.waitFor(
        async () => expect(await databases.get(name)?.sql(sleepers)).not.toHaveLength(0),
        patiently,
      );
      await Promise.all([
        put(patient, "a"),
        expect(put(hasty, "b")).rejects.toThrow(/another writer has the store/),
        holding,
      ]);
    });
  });
}

test
  .skipIf(onPostgres.server === undefined)
  .concurrent(
    "a committed restore succeeds although its reload outlasts the stream's time limit",
    async () => {
      let delayMs = 0;
      const plugin = createSqlPlugin({
        ...spelledOut,
        async connect(login) {
          const db = await spelledOut.connect(login);
          return {
            ...db,
            async query(sql, values) {
              // As on a slow link: one statement stores the entries, and two load them.
              if (/(INTO|FROM) engenho_sql_entries/.test(sql) && !/SUM|DELETE|COUNT/.test(sql))
                await setTimeout(delayMs);
              return await db.query(sql, values);
            },
          };
        },
      });
      await using store = await openStore(
        plugin,
        `${databases.get(onPostgres.name)?.address}?store=slow`,
      );
      await put(store, "a");
      const snapshot = await store.snapshot();
      await put(store, "b");
      delayMs = 5_200;
      await store.restore(snapshot);
      expect(await names(store)).toEqual(["a"]);
    },
  );
