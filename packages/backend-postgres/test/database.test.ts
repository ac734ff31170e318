/** Roles, limits and server settings, on the oldest and the newest PostgreSQL. */

import { createHash } from "node:crypto";
import { createPostgresBackend, postgresSchemaSql } from "@engenho/backend-postgres";
import { encodeEnvelope, type Revision } from "@engenho/sdk";
import { oldestPostgres, type Postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { names, open, patiently, put, ref, server } from "./support.ts";

const servers = [
  { age: "newest", found: server },
  { age: "oldest", found: await serverForTests(oldestPostgres) },
];
const many = Array.from({ length: 64 }, (_, index) => `item-${index}`);

describe.skipIf(servers.some(({ found }) => found === undefined)).each(servers)(
  "the $age PostgreSQL",
  ({ found }) => {
    let database: Postgres;
    beforeAll(async () => {
      if (found !== undefined) database = await startPostgres(found);
    });
    afterAll(() => database.close());

    function at(query: string, role = "postgres"): string {
      return `${database.address}?user=${role}&timeout=60s&${query}`;
    }

    test("a read creates neither the tables nor the store", async () => {
      const read = () => createPostgresBackend({ address: at("schema=unread"), create: false });
      await expect(read()).rejects.toMatchObject({ code: "not_found" });
      expect(await database.sql("SELECT to_regnamespace('unread')")).toBe("");
      await open(at("schema=unread&store=other"));
      await expect(read()).rejects.toMatchObject({ code: "not_found" });
    });

    test("a newer schema is refused", async () => {
      await open(at("schema=newer"));
      await database.sql("UPDATE newer.engenho_format SET version = 2");
      await expect(open(at("schema=newer"))).rejects.toMatchObject({ code: "unsupported" });
    });

    test("a half restored schema is not taken for a newer one", async () => {
      await open(at("schema=half"));
      await database.sql("DELETE FROM half.engenho_format");
      await expect(open(at("schema=half"))).rejects.toThrow("is empty");
    });

    test("a write to a renamed schema is refused until the schema's SQL has run again", async () => {
      await put(await open(at("schema=blue")), "old");
      await database.sql("ALTER SCHEMA blue RENAME TO green");
      const green = await open(at("schema=green"));
      const refusal = { outcome: "none", reason: expect.stringContaining("renamed") };
      await expect(put(green, "a")).rejects.toMatchObject(refusal);
      const blue = await open(at("schema=blue"));
      await expect(put(green, "a")).rejects.toMatchObject(refusal);
      await expect(green.restore(await blue.snapshot())).rejects.toMatchObject(refusal);
      await database.sql(postgresSchemaSql({ schema: "green" }));
      await put(green, "a");
      expect([await names(blue), await names(green)]).toEqual([[], ["a", "old"]]);
    });

    test("large values are compressed, in older tables once the schema's SQL has run again", async () => {
      const store = await open(at("schema=packed"));
      const storedBytes = async (letter: string): Promise<number> => {
        await put(store, "a", letter.repeat(12_000));
        return Number(
          await database.sql("SELECT pg_column_size(envelope) FROM packed.engenho_entries"),
        );
      };
      expect(await storedBytes("a")).toBeLessThan(1_000);
      await database.sql("ALTER TABLE packed.engenho_entries ALTER envelope SET STORAGE EXTERNAL");
      expect(await storedBytes("b")).toBeGreaterThan(12_000);
      await database.sql(postgresSchemaSql({ schema: "packed" }));
      expect(await storedBytes("c")).toBeLessThan(1_000);
    });

    test("the schema's SQL asks for no lock that a backup holds", async () => {
      await open(at("schema=dumped"));
      const [backup, administrator] = [new Client(database.address), new Client(database.address)];
      for (const client of [backup, administrator]) {
        await client.connect();
        onTestFinished(() => client.end());
      }
      await backup.query("BEGIN; SELECT FROM dumped.engenho_log, dumped.engenho_entries");
      const severities: unknown[] = [];
      administrator.on("notice", ({ severity }) => severities.push(severity));
      await administrator.query(
        `SET lock_timeout = '1s'; ${postgresSchemaSql({ schema: "dumped" })}`,
      );
      expect(severities).not.toContain("WARNING");
    });

    test("logins slow down while every write fails", async () => {
      await open(at("store=frozen"));
      const store = await open(at("store=frozen"), {
        PGOPTIONS: "--default_transaction_read_only=on",
      });
      const startedAt = performance.now();
      for (const name of many.slice(0, 10))
        await expect(put(store, name)).rejects.toMatchObject({ outcome: "none" });
      // This is a lower bound, which a slow machine cannot break.
      expect(performance.now() - startedAt).toBeGreaterThan(1_500);
    });

    test("roles that own nothing work with the printed grants", async () => {
      await database.sql("CREATE ROLE app LOGIN; CREATE ROLE backup LOGIN");
      await expect(open(at("schema=granted", "app"))).rejects.toMatchObject({
        code: "permission_denied",
      });
      const script = postgresSchemaSql({ schema: "granted", writer: "app", reader: "backup" });
      await database.sql(script);
      const writer = await open(at("schema=granted", "app"));
      await put(writer, "a");
      await writer.restore(await writer.snapshot());
      await database.sql(script);
      const reader = await open(at("schema=granted", "backup"));
      await expect(put(reader, "b")).rejects.toMatchObject({
        code: "permission_denied",
        outcome: "none",
      });
      expect(await names(reader)).toEqual(["a"]);
    });

    test("a role with one schema and two connections serves 64 clients with few commits", async () => {
      await database.sql(
        "CREATE ROLE tenant LOGIN CONNECTION LIMIT 2; CREATE SCHEMA AUTHORIZATION tenant",
      );
      const store = await open(at("schema=tenant", "tenant"));
      await Promise.all(many.flatMap((name) => [put(store, name), names(store)]));
      expect(
        await database.sql("SELECT count(*), count(DISTINCT commit_id) FROM tenant.engenho_log"),
      ).toBe("64|1");
    });

    test.each(["read committed", "serializable"])(
      "handles create and write one store at once under %s",
      async (level) => {
        const PGOPTIONS = `--default_transaction_isolation=${level.replace(" ", "\\ ")}`;
        const address = at(`schema=${encodeURIComponent(level)}`);
        const writing = ["a", "b", "c", "d"].map(async (prefix) => {
          const store = await open(address, { PGOPTIONS });
          for (const name of many.slice(0, 16)) await put(store, prefix + name);
        });
        await Promise.all(writing);
        expect(await names(await open(address))).toHaveLength(64);
      },
    );

    test("a write survives a crash although synchronous_commit is off", async () => {
      await database.sql("ALTER SYSTEM SET wal_writer_delay = '10s'");
      await database.sql("SELECT pg_reload_conf()");
      const store = await open(at("store=crash"), { PGOPTIONS: "--synchronous_commit=off" });
      for (const name of ["a", "b", "c"]) await put(store, name);
      await database.restart();
      await expect.poll(() => names(store), patiently).toEqual(["a", "b", "c"]);
    });

    test("a notification delivers a change without a poll", async () => {
      const idle = await open(at("store=notified&poll=1h"));
      const writer = await open(at("store=notified"));
      for (const name of ["a", "b", "c"]) await put(writer, name);
      await expect.poll(() => idle.resourceCount(), patiently).toBe(3);
    });

    test("the log is trimmed by size and by age, which drops deleted data", async () => {
      const store = await open(at("schema=trimmed"));
      const loggedBytes = async () =>
        Number(await database.sql("SELECT sum(length(envelope)) FROM trimmed.engenho_log"));
      for (let round = 0; round < 10; round++) await put(store, "a", `${round}`.repeat(6 << 20));
      expect(await loggedBytes()).toBeLessThan(46 << 20);
      await database.sql(`UPDATE trimmed.engenho_log SET written_at = now() - interval '6 minutes';
      UPDATE trimmed.engenho_stores SET trimmed_at = now() - interval '2 minutes'`);
      await store.delete(ref("a"));
      expect(await loggedBytes()).toBe(0);
    });

    test("a restore in several parts is whole, or changes nothing", async () => {
      const source = await open(at("schema=restored&store=source"));
      for (const name of ["a", "b", "c"]) await put(source, name, name.repeat(2 << 20));
      const snapshot = await source.snapshot();
      const store = await open(at("schema=restored"));
      await put(store, "old");
      await database.sql(
        `CREATE RULE lose AS ON INSERT TO restored.engenho_staged WHERE new.key LIKE '%"c"%' DO INSTEAD NOTHING`,
      );
      await expect(store.restore(snapshot)).rejects.toMatchObject({ outcome: "none" });
      expect(await names(store)).toEqual(["old"]);
      await database.sql("DROP RULE lose ON restored.engenho_staged");
      await store.restore(snapshot);
      expect(Buffer.compare(await store.snapshot(), snapshot)).toBe(0);
      expect(await database.sql("SELECT count(*) FROM restored.engenho_staged")).toBe("0");
    });

    test("the longest reference fits, even in a database that is not in UTF-8", async () => {
      await database.sql("CREATE DATABASE latin ENCODING LATIN1 TEMPLATE template0");
      const text = (seed: string): string => {
        const bytes = createHash("shake128", { outputLength: 506 }).update(seed).digest();
        return String.fromCodePoint(
          ...Array.from(
            { length: 253 },
            (_, index) => 0x20000 + (bytes.readUInt16BE(2 * index) >> 1),
          ),
        );
      };
      const longest = { kind: text("kind"), namespace: text("namespace"), name: text("name") };
      const envelope = encodeEnvelope({
        ref: longest,
        format: "native",
        payload: new Uint8Array(1),
      });
      await (await open(at("dbname=latin"))).apply("native", envelope);
      expect((await (await open(at("dbname=latin"))).get(longest, "native")).ref).toEqual(longest);
    });

    test("quotes in schemas, stores, names and revisions stay text", async () => {
      const text = `a'"\\;$body$ $$ $1 {NULL}--`;
      const address = at(`schema=${encodeURIComponent(text)}&store=${encodeURIComponent(text)}`);
      const store = await open(address);
      await put(store, text);
      await expect(
        put(store, text, "new", { ifRevision: `${text}\0` as Revision }),
      ).rejects.toMatchObject({ code: "conflict" });
      expect(await names(await open(address))).toEqual([text]);
    });
  },
);
