/** The count that reveals hidden rows, also beside the schema and the procedure of 0.11.0. */

import { readFileSync } from "node:fs";
import { createPostgresBackend, postgresSchemaSql } from "@engenho/backend-postgres";
import type { StoreBackend } from "@engenho/sdk";
import { oldestPostgres, type Postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { names, open, patiently, put, ref, server } from "./support.ts";

const servers = [
  { age: "newest", found: server },
  { age: "oldest", found: await serverForTests(oldestPostgres) },
];

const refusal = {
  code: "permission_denied",
  reason: expect.stringContaining("row-level security"),
};

const hidesB = `key NOT LIKE '%"b"%'`;

function oldSchemaSql(schema: string): string {
  const text = readFileSync(new URL("schema-0.11.0.sql", import.meta.url), "utf8");
  return text.replaceAll('"engenho"', `"${schema}"`);
}

describe.skipIf(servers.some(({ found }) => found === undefined)).each(servers)(
  "the $age PostgreSQL",
  ({ found }) => {
    let database: Postgres;
    beforeAll(async () => {
      if (found !== undefined) database = await startPostgres(found);
      await database.sql("CREATE ROLE app LOGIN");
    });
    afterAll(() => database.close());

    function at(schema: string, role = "postgres", store = "default"): string {
      return `${database.address}?user=${role}&timeout=60s&schema=${schema}&store=${store}`;
    }

    /** Lets the role `app`, which owns nothing, use the entries that meet the condition. */
    async function confine(schema: string, condition: string): Promise<void> {
      await database.sql(`GRANT USAGE ON SCHEMA ${schema} TO app;
        GRANT ALL ON ALL TABLES IN SCHEMA ${schema} TO app;
        ALTER TABLE ${schema}.engenho_entries ENABLE ROW LEVEL SECURITY;
        DROP POLICY IF EXISTS confined ON ${schema}.engenho_entries;
        CREATE POLICY confined ON ${schema}.engenho_entries USING (${condition})`);
    }

    async function fill(address: string): Promise<StoreBackend> {
      const store = await open(address);
      for (const name of ["a", "b", "c"]) await put(store, name);
      return store;
    }

    async function hasCountColumn(schema: string): Promise<boolean> {
      const row = await database.sql(`SELECT to_json(head) FROM ${schema}.engenho_stores AS head`);
      return row.includes("entry_count");
    }

    /** Holds the locks that pg_dump holds, until the returned client ends. */
    async function startBackup(schema: string): Promise<Client> {
      const backup = new Client(database.address);
      await backup.connect();
      onTestFinished(() => backup.end());
      const tables = ["format", "stores", "entries", "log", "staged"];
      const list = tables.map((name) => `${schema}.engenho_${name}`).join();
      await backup.query(`BEGIN; LOCK ${list} IN ACCESS SHARE MODE`);
      return backup;
    }

    test("a store of which a role sees a part or nothing does not open", async () => {
      await fill(at("partial"));
      await confine("partial", hidesB);
      await expect(open(at("partial", "app"))).rejects.toMatchObject(refusal);
      await database.sql("DROP POLICY confined ON partial.engenho_entries");
      await expect(open(at("partial", "app"))).rejects.toMatchObject(refusal);
    });

    test("an open handle takes no snapshot once a policy hides a write from it", async () => {
      const writer = await open(at("later"));
      await put(writer, "a");
      await confine("later", hidesB);
      await database.sql(`ALTER TABLE later.engenho_log ENABLE ROW LEVEL SECURITY;
        CREATE POLICY confined ON later.engenho_log USING (${hidesB})`);
      const reader = await open(at("later", "app"));
      await put(writer, "b");
      await expect(reader.snapshot()).rejects.toThrow("row-level security");
    });

    test("a tenant with a policy per store keeps the count exact through every kind of write", async () => {
      await fill(at("tenants", "postgres", "other"));
      await confine("tenants", "store = 'default'");
      const store = await fill(at("tenants", "app"));
      const snapshot = await store.snapshot();
      const steps = [
        () => put(store, "a", "replaced"),
        () => store.delete(ref("b")),
        () => Promise.all([put(store, "d"), put(store, "e"), store.delete(ref("c"))]),
        () => put(store, "f"),
        () => store.restore(snapshot),
      ];
      for (const step of steps) {
        await step();
        const counted = await database.sql(`SELECT entry_count FROM tenants.engenho_stores
          WHERE store = 'default' AND counted_position = position`);
        await using reader = await open(at("tenants", "app"));
        expect(await names(reader)).toHaveLength(Number(counted));
      }
    });

    test("reads add no count, and a tenant works without one", async () => {
      await database.sql(oldSchemaSql("uncounted"));
      await confine("uncounted", "store = 'default'");
      const tenant = await fill(at("uncounted", "app"));
      const owner = await open(at("uncounted"));
      await using backup = await createPostgresBackend({
        address: at("uncounted", "app"),
        create: false,
      });
      expect(await backup.snapshot()).toEqual(await owner.snapshot());
      expect(await names(tenant)).toEqual(["a", "b", "c"]);
      expect(await hasCountColumn("uncounted")).toBe(false);
    });

    test("the owner's first write counts every store, beside a writer that is connected", async () => {
      await database.sql(oldSchemaSql("upgraded"));
      await confine("upgraded", "true");
      const connected = await fill(at("upgraded", "app"));
      await put(await open(at("upgraded", "postgres", "other")), "a");
      await confine("upgraded", hidesB);
      await expect(open(at("upgraded", "app"))).rejects.toMatchObject(refusal);
      await put(connected, "d");
      await expect(open(at("upgraded", "app"))).rejects.toThrow("3 of the store's 4");
    });

    test("a write adds no column to a table that is published or being dumped", async () => {
      await database.sql(oldSchemaSql("published") + oldSchemaSql("dumped"));
      await database.sql("CREATE PUBLICATION stores FOR TABLE published.engenho_stores");
      await startBackup("dumped");
      for (const schema of ["published", "dumped"]) {
        expect(await names(await fill(at(schema)))).toEqual(["a", "b", "c"]);
        expect(await hasCountColumn(schema)).toBe(false);
      }
    });

    test("an old procedure causes no refusal, and the schema's SQL counts again", async () => {
      const store = await fill(at("mixed"));
      const snapshot = await store.snapshot();
      await put(store, "d");
      await confine("mixed", "store = 'default'");
      await database.sql(oldSchemaSql("mixed"));
      await store.restore(snapshot);
      expect(await names(await open(at("mixed", "app")))).toEqual(["a", "b", "c"]);
      await store.delete(ref("a"));
      expect(await names(await open(at("mixed", "app")))).toEqual(["b", "c"]);
      await database.sql(postgresSchemaSql({ schema: "mixed" }));
      expect(await names(await open(at("mixed", "app")))).toEqual(["b", "c"]);
      await confine("mixed", hidesB);
      await expect(open(at("mixed", "app"))).rejects.toThrow("1 of the store's 2");
    });

    test("rows deleted in SQL stop only roles with a policy, until the schema's SQL runs", async () => {
      await (await fill(at("edited"))).close();
      await confine("edited", "store = 'default'");
      await database.sql(`DELETE FROM edited.engenho_entries WHERE NOT ${hidesB}`);
      expect(await names(await open(at("edited")))).toEqual(["a", "c"]);
      await expect(open(at("edited", "app"))).rejects.toThrow("postgresSchemaSql");
      await database.sql(postgresSchemaSql({ schema: "edited" }));
      expect(await names(await open(at("edited", "app")))).toEqual(["a", "c"]);
    });

    test("an owner that is itself confined does not lower the count", async () => {
      await database.sql("GRANT CREATE ON DATABASE postgres TO app");
      await fill(at("forced", "app"));
      await confine("forced", hidesB);
      await database.sql("ALTER TABLE forced.engenho_entries FORCE ROW LEVEL SECURITY");
      await database.sql(`SET ROLE app; ${postgresSchemaSql({ schema: "forced" })}`);
      await expect(open(at("forced", "app"))).rejects.toMatchObject(refusal);
    });

    test("the schema's SQL waits for no reader, except to add the columns", async () => {
      await database.sql(oldSchemaSql("busy"));
      await confine("busy", "true");
      const store = await fill(at("busy", "app"));
      const script = postgresSchemaSql({ schema: "busy", writer: "app" });
      const backup = await startBackup("busy");
      await expect(database.sql(script)).rejects.toThrow("run this again later");
      await put(store, "d");
      await backup.query("ROLLBACK");
      await expect.poll(() => database.sql(script), patiently).toBe("");
      await startBackup("busy");
      await database.sql("UPDATE busy.engenho_stores SET counted_position = NULL");
      await database.sql(`SET lock_timeout = '1s'; ${script}`);
      const counted =
        "SELECT entry_count FROM busy.engenho_stores WHERE counted_position = position";
      expect(await database.sql(counted)).toBe("4");
    });

    test("a role without rights on the catalogs opens its store", async () => {
      await database.sql("CREATE DATABASE hardened");
      const address = (role: string): string => `${at("engenho", role)}&dbname=hardened`;
      await fill(address("postgres"));
      const administrator = new Client({
        port: database.port,
        host: "127.0.0.1",
        user: "postgres",
        database: "hardened",
      });
      await administrator.connect();
      onTestFinished(() => administrator.end());
      await administrator.query(`${postgresSchemaSql({ writer: "app" })}
        ALTER TABLE engenho.engenho_entries ENABLE ROW LEVEL SECURITY;
        CREATE POLICY confined ON engenho.engenho_entries USING (store = 'default');
        REVOKE SELECT ON ALL TABLES IN SCHEMA pg_catalog FROM PUBLIC`);
      const store = await open(address("app"));
      await put(store, "d");
      expect(await names(store)).toEqual(["a", "b", "c", "d"]);
    });
  },
);
