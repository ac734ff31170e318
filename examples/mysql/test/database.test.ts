/** What the suite cannot see: rights, versions, demotions, and the statements themselves. */

import { inspect } from "node:util";
import { startRelay } from "@engenho/conformance";
import { findServer, type Mysql, mysql, startMysql } from "@engenho/testbed";
import { Connection } from "mysql2/promise";
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from "vitest";
import { plugin } from "../src/plugin.ts";
import { names, onMysql, open, patiently, put } from "./support.ts";

type Intercept = (sql: string, send: () => Promise<unknown[]>) => Promise<unknown[]>;

/** Wraps every statement that the client library sends during this test. */
function intercept(around: Intercept): void {
  type Query = (sql: string, values: unknown) => Promise<unknown[]>;
  const prototype = Connection.prototype as unknown as { query: Query };
  const { query } = prototype;
  prototype.query = function (sql, values) {
    return around(sql, () => query.call(this, sql, values));
  };
  onTestFinished(() => void (prototype.query = query));
}

describe.skipIf(onMysql.server === undefined)("on a real MySQL", () => {
  let database: Mysql;
  beforeAll(async () => {
    database = await startMysql(await findServer(mysql), ["--tls-version="]);
  });
  afterAll(() => database.close());
  beforeEach(async () => {
    await database.sql("SET GLOBAL read_only = OFF; DROP DATABASE shop; CREATE DATABASE shop");
  });

  test("a read creates nothing", async () => {
    for (const options of [{ create: false }, { readOnly: true }]) {
      const opening = open(plugin, database.address, options);
      await expect(opening).rejects.toMatchObject({ code: "not_found" });
    }
    expect(await database.sql("SHOW TABLES FROM shop")).toEqual([]);
  });

  test("TLS does not fall back to plain text", async () => {
    await expect(open(plugin, `${database.address}?tls=true`)).rejects.toMatchObject({
      cause: { code: "HANDSHAKE_NO_SSL_SUPPORT" },
    });
  });

  test("a user who may not create tables works once an administrator has", async () => {
    await database.sql(`CREATE USER app IDENTIFIED BY 'p@ss'; CREATE USER reader;
      GRANT SELECT, INSERT, UPDATE, DELETE ON shop.* TO app; GRANT SELECT ON shop.* TO reader`);
    const as = (user: string): string =>
      `${database.address.replace("root", user)}?allowPublicKeyRetrieval=true`;
    const denied = { code: "permission_denied", outcome: "none" };
    await expect(open(plugin, as("app:wrong"))).rejects.toMatchObject(denied);
    await expect(open(plugin, as("app:p%40ss"))).rejects.toThrow(/schemaSql/);

    await database.sql(`USE shop; ${plugin.schemaSql} ${plugin.schemaSql}`);
    await put(await open(plugin, as("app:p%40ss")), "a");
    const reader = await open(plugin, as("reader"));
    await expect(put(reader, "b")).rejects.toMatchObject(denied);
    expect(await names(reader)).toEqual(["a"]);
  });

  test("the server's default engine and row limit do not apply", async () => {
    const set = (engine: string, limit: string) =>
      database.sql(
        `SET default_storage_engine = ${engine}; SET GLOBAL sql_select_limit = ${limit}`,
      );
    onTestFinished(async () => void (await set("DEFAULT", "DEFAULT")));
    await database.sql(`USE shop; SET default_storage_engine = MyISAM; ${plugin.schemaSql}`);
    const engines = "SELECT DISTINCT engine AS name FROM information_schema.tables";
    expect(await database.sql(`${engines} WHERE table_schema = 'shop'`)).toEqual([
      { name: "InnoDB" },
    ]);
    await set("DEFAULT", "1");
    const store = await open(plugin, database.address);
    for (const name of ["a", "b"]) await put(store, name);
    expect(await names(await open(plugin, database.address))).toEqual(["a", "b"]);
  });

  test("bytes that a client quotes in its message are left out", async () => {
    const store = await open(plugin, database.address);
    const hex = Buffer.from("a secret that is part of a manifest").toString("hex");
    intercept(async (sql, send) => {
      if (sql.startsWith("INSERT")) throw new Error(`refused - parameters:[0x${hex}]`);
      return send();
    });
    const shown = inspect(await put(store, "a").catch((error: unknown) => error), { depth: 9 });
    expect(shown).toContain("refused");
    expect(shown).not.toContain(hex);
  });

  test("newer tables are refused, and stay as they are", async () => {
    await database.sql(`USE shop; ${plugin.schemaSql} UPDATE engenho_sql_format SET version = 2`);
    await expect(open(plugin, database.address)).rejects.toMatchObject({ code: "unsupported" });
    expect(await database.sql("SELECT * FROM shop.engenho_sql_stores")).toEqual([]);
  });

  test("a demoted server is refused even for root, until it is the primary again", async () => {
    const store = await open(plugin, `${database.address}?poll=1h`);
    await put(store, "a");
    await database.sql("SET GLOBAL read_only = ON");
    await expect(put(store, "b")).rejects.toMatchObject({ code: "unavailable", outcome: "none" });
    await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
    await database.sql("SET GLOBAL read_only = OFF");
    await expect.poll(() => names(store), patiently).toEqual(["a"]);
    await put(store, "b");
  });

  test.for(["latin1", "binary", "utf8mb4 COLLATE utf8mb4_danish_ci"])(
    "names stay distinct and readable in the character set %s",
    async (characterSet) => {
      await database.sql(`ALTER DATABASE shop CHARACTER SET ${characterSet}`);
      const given = ["A", "a", "a ", "a'?\\%", "á", "😀".repeat(253)];
      const store = await open(plugin, `${database.address}?store=Shop`);
      for (const name of given) await put(store, name);
      expect(await names(await open(plugin, `${database.address}?store=Shop`))).toEqual(given);
      expect(await names(await open(plugin, `${database.address}?store=shop`))).toEqual([]);
      const rows = await database.sql(`SELECT CAST(CONCAT(name, ' ', ref) AS CHAR) AS place
        FROM shop.engenho_sql_stores JOIN shop.engenho_sql_entries USING (store_id)`);
      expect(rows).toContainEqual({ place: "Shop ConfigMap/default/A" });
    },
  );

  test("a batch of 64 takes as many statements as one write, and none has a name in it", async () => {
    const store = await open(plugin, `${database.address}?store=mine&poll=1h`);
    await put(store, "first");
    const sent: string[] = [];
    intercept((sql, send) => {
      sent.push(sql);
      return send();
    });
    await put(store, "one");
    const forOne = sent.splice(0).length;
    await Promise.all(Array.from({ length: 64 }, (_, index) => put(store, `mine-${index}`)));
    expect([forOne, sent.length]).toEqual([7, 7]);
    expect(sent.join()).not.toContain("mine");
  });

  test("the log is trimmed by size and by age, and replies are limited by bytes", async () => {
    const store = await open(plugin, database.address);
    const follower = await open(plugin, `${database.address}?poll=1h`);
    let mostRows = 0;
    intercept(async (sql, send) => {
      const [rows, fields] = await send();
      if (/\benvelope\b/.test(sql) && Array.isArray(rows))
        mostRows = Math.max(mostRows, rows.length);
      return [rows, fields];
    });
    const megabyte = "x".repeat(2 ** 20);
    for (let index = 0; index < 8; index++) await put(store, `n${index}`, megabyte);
    expect(await names(follower)).toHaveLength(8);
    expect(await names(await open(plugin, `${database.address}?poll=1h`))).toHaveLength(8);
    expect(mostRows).toBeOneOf([1, 2]);

    const records = "SELECT pos FROM shop.engenho_sql_log";
    await database.sql(`UPDATE shop.engenho_sql_stores SET logged_bytes = ${40 * 2 ** 20 - 1}`);
    await put(store, "after-40-megabytes");
    expect(await database.sql(records)).toHaveLength(1);
    vi.setSystemTime(Date.now() + 301_000);
    onTestFinished(() => void vi.useRealTimers());
    await put(store, "after-5-minutes");
    expect(await database.sql(records)).toHaveLength(1);
    expect(await names(follower)).toHaveLength(10);
  });

  test("a restore that fails in its second part changes nothing, and shows no values", async () => {
    const source = await open(plugin, `${database.address}?store=source`);
    await Promise.all(
      Array.from({ length: 2_100 }, (_, index) => put(source, `n${index}`, "secret")),
    );
    const snapshot = await source.snapshot();
    await database.sql(`DELETE FROM shop.engenho_sql_entries;
      ALTER TABLE shop.engenho_sql_entries ADD CONSTRAINT late CHECK (ref NOT LIKE '%/n1300')`);
    const store = await open(plugin, database.address);
    await put(store, "a");
    const error: unknown = await store.restore(snapshot).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ outcome: "none" });
    expect(inspect(error, { depth: 9 })).not.toContain(Buffer.from("secret").toString("hex"));
    expect(await names(await open(plugin, database.address))).toEqual(["a"]);

    await database.sql("ALTER TABLE shop.engenho_sql_entries DROP CONSTRAINT late");
    await store.restore(snapshot);
    expect(await names(await open(plugin, database.address))).toHaveLength(2_100);
  });

  test("a client that stops in a transaction does not block the others for good", async () => {
    const [stopped, other] = [
      await open(plugin, `${database.address}?timeout=1h`),
      await open(plugin, database.address),
    ];
    const locked = Promise.withResolvers<void>();
    let commits = 0;
    intercept((sql, send) => {
      if (sql !== "COMMIT" || ++commits > 1) return send();
      locked.resolve();
      return new Promise(() => {});
    });
    const failure = put(stopped, "a").catch((error: unknown) => error);
    await locked.promise;
    await expect.poll(() => put(other, "b"), patiently).toBeDefined();
    expect(await failure).toMatchObject({ code: "unavailable", outcome: "unknown" });
    expect(await names(stopped)).toEqual(["b"]);
  });

  test("a connection that broke while it was idle fails no write", async () => {
    const relay = await startRelay({ host: "127.0.0.1", port: database.port, delayMs: 2 });
    onTestFinished(() => relay.close());
    const store = await open(plugin, `${database.address}?poll=1h`, { endpoint: relay });
    await put(store, "a");
    relay.cut();
    await put(store, "b");
    expect(await names(store)).toEqual(["a", "b"]);
  });
});
