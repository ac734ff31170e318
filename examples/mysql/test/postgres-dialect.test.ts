/** What `postgresDialect` does on a real server. */

import { dirname } from "node:path";
import { pluginSubject, requirements, type RunOptions, runSuite } from "@engenho/conformance";
import { encodeEnvelope } from "@engenho/sdk";
import { createSqlPlugin, type SqlPlugin } from "@engenho/sdk/sql";
import {
  findServer,
  pgbouncer,
  type Postgres,
  postgres,
  serverForTests,
  startPgBouncer,
  startPostgres,
} from "@engenho/testbed";
import * as fc from "fast-check";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { plugin } from "./postgres-plugin.ts";
import { spelledOut } from "./spelled-out-plugin.ts";
import {
  names,
  onPostgres,
  open,
  patiently,
  put,
  runRecipe,
  temporaryDirectory,
} from "./support.ts";

const pooler = await serverForTests(pgbouncer);

describe.skipIf(onPostgres.server === undefined)("on a real PostgreSQL", () => {
  let database: Postgres;
  beforeAll(async () => void (database = await startPostgres(await findServer(postgres))));
  afterAll(() => database.close());

  /** Returns an address of a new superuser with these settings. */
  async function roleWith(role: string, settings: readonly string[]): Promise<string> {
    const alter = settings.map((setting) => `ALTER ROLE ${role} SET ${setting};`).join("");
    await database.sql(`CREATE ROLE ${role} LOGIN SUPERUSER; ${alter}`);
    return `${database.address.replace("postgres@", `${role}@`)}?store=${role}`;
  }

  async function silenceClients(tested: SqlPlugin, options: RunOptions): Promise<unknown> {
    const subject = await pluginSubject(tested, database.address);
    const { subjects } = await runSuite([subject], requirements, { ids: ["CONC-016"], ...options });
    return subjects[0]?.requirements[0];
  }

  test("a client that vanishes inside a request does not keep its lock", async () => {
    expect(await silenceClients(plugin, { timeoutMs: 120_000 })).toMatchObject({
      status: "passed",
    });
  });

  test("a release that keeps the SDK's tables passes the checks of an upgrade", async () => {
    const previous = createSqlPlugin(spelledOut);
    const subject = await pluginSubject(plugin, database.address, { previous });
    const ids = ["DUR-031", "DUR-032", "DUR-034", "DUR-035"];
    const options = { ids, quick: true, timeoutMs: 120_000 };
    const { subjects } = await runSuite([subject], requirements, options);
    expect(subjects[0]?.requirements).toMatchObject(ids.map((id) => ({ id, status: "passed" })));
  });

  test("CONC-016 finds the lock that a statement with parameters keeps", async () => {
    const session = [...spelledOut.session, "SET idle_in_transaction_session_timeout = '1s'"];
    // A full run also sends half of each request, and reports whichever trial fails first.
    const options = { timeoutMs: 6_000, full: false };
    const result = await silenceClients(createSqlPlugin({ ...spelledOut, session }), options);
    expect(JSON.stringify(result)).toMatch(/most of request \d arrived before the client went/);
  });

  test.for([
    ["standard", ["standard_conforming_strings = on", "bytea_output = hex"]],
    ["escaping", ["standard_conforming_strings = off", "backslash_quote = on"]],
  ] as const)("any name and bytes stay data with %s strings", async ([role, settings]) => {
    const special = fc.constantFrom("'", "\\", "\\'", "?", "$1", "$&", "$$", ";", "--", "/*", "%");
    const text = fc.string({ unit: fc.oneof(special, fc.string({ unit: "grapheme" })) });
    const address = await roleWith(role, settings);
    const store = await open(plugin, `${address}${encodeURIComponent("';\\?--")}`);
    const commitIds = fc.string({ unit: fc.oneof(special, fc.constant("é")), maxLength: 8 });
    const written = new Map<string, Uint8Array>();
    const property = fc.property(text, fc.uint8Array(), async (suffix, payload) => {
      const ref = { kind: "Job", namespace: "default", name: `a${suffix}`.replaceAll("/", "|") };
      const envelope = encodeEnvelope({ ref, payload });
      await store.apply("native", envelope);
      written.set(ref.name, envelope);
    });
    await fc.assert(property, { seed: Number(process.env["SEED"] ?? 1), numRuns: 60 });
    const fresh = await open(plugin, `${address}${encodeURIComponent("';\\?--")}`);
    const { items } = await fresh.list("Job", "default", "native");
    expect(new Map(items.map(({ ref, body }) => [ref.name, new Uint8Array(body)]))).toEqual(
      written,
    );

    // A commit id is the one text that is read from a table and sent back.
    const edited = await open(plugin, address);
    const db = await connect(database.port);
    let count = 0;
    const sendsBack = fc.property(commitIds, async (commitId) => {
      await db.query("UPDATE engenho_sql_stores SET commit_id = $1 WHERE name = $2", [
        commitId,
        role,
      ]);
      await put(edited, `n${count++}`);
      const last = "SELECT previous_commit_id AS id FROM engenho_sql_log ORDER BY pos DESC LIMIT 1";
      expect((await db.query(last)).rows).toEqual([{ id: commitId }]);
    });
    await fc.assert(sendsBack, { seed: Number(process.env["SEED"] ?? 1), numRuns: 15 });
  });

  test("a role whose transactions are read-only can read", async () => {
    const address = await roleWith("backup", ["default_transaction_read_only = on"]);
    await put(await open(plugin, `${database.address}?store=backup`), "a");
    const store = await open(plugin, address);
    expect(await names(store)).toEqual(["a"]);
    await expect(put(store, "b")).rejects.toMatchObject({ outcome: "none" });
  });

  test("a plugin that spells its server out shares a store with one on the dialect", async () => {
    const address = `${database.address}?store=both`;
    const stores = [await open(createSqlPlugin(spelledOut), address), await open(plugin, address)];
    await Promise.all(
      stores.map(async (store, side) => {
        for (let index = 0; index < 10; index++) await put(store, `n${side}-${index}`);
      }),
    );
    for (const store of stores) expect(await names(store)).toHaveLength(20);
  });

  test("reads that wait for a locked table leave one connection behind at most", async () => {
    const store = await open(plugin, `${await roleWith("waiter", [])}&timeout=3s&poll=1h`);
    await (await connect(database.port)).query("BEGIN; LOCK engenho_sql_stores");
    for (let count = 0; count < 2; count++) await expect(names(store)).rejects.toThrow(/timeout/);
    await store.close();
    const sessions = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'waiter'";
    await expect.poll(() => database.sql(sessions), patiently).toBe("1");
  });

  test.skipIf(pooler === undefined)("a pooler's other clients keep their settings", async () => {
    await using bouncer = await startPgBouncer(await findServer(pgbouncer), database.port);
    await using store = await open(plugin, `${bouncer.address}?store=pooled`);
    await put(store, "a");
    expect(await names(store)).toEqual(["a"]);
    const changed = "SELECT name FROM pg_settings WHERE source = 'session'";
    const { rows } = await (await connect(bouncer.port)).query(changed);
    expect(rows.filter(({ name }) => /timeout|enable_|transaction/.test(name))).toEqual([]);
  });

  test("the manual's recipe restores a backup", async () => {
    const directory = await temporaryDirectory();
    const env = { PATH: dirname(database.psql), database: database.address };
    const address = `${database.address}?store=saved`;
    const store = await open(plugin, address);
    await put(store, "saved", "😀");
    const saved = await store.snapshot();
    await runRecipe("pg_dump", directory, env);
    await put(store, "later");
    await store.close();

    await runRecipe("pg_restore", directory, env);
    expect(await names(await open(plugin, `${address}&poll=1h`))).toEqual(["saved"]);
    await database.sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    await runRecipe("pg_restore", directory, env);
    const restored = await open(plugin, address, { create: false });
    expect(await restored.snapshot()).toEqual(saved);
    await put(restored, "new");
  });

  test("acknowledged writes survive a crash even with synchronous_commit = off", async () => {
    const address = await roleWith("hasty", ["synchronous_commit = off"]);
    const store = await open(plugin, address);
    // Otherwise the server would flush by itself before the crash.
    await database.sql("ALTER SYSTEM SET wal_writer_delay = '10s'");
    await database.sql("SELECT pg_reload_conf()");
    for (const name of ["a", "b", "c"]) await put(store, name);
    await store.close();
    await database.restart();
    expect(await names(await open(plugin, address))).toEqual(["a", "b", "c"]);
  });
});

/** The client is closed when the test ends. */
async function connect(port: number): Promise<Client> {
  const db = new Client({ host: "127.0.0.1", port, user: "postgres", database: "postgres" });
  await db.on("error", () => {}).connect();
  onTestFinished(() => db.end());
  return db;
}
