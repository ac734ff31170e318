/** Roles, limits and server settings, on the oldest and the newest PostgreSQL. */

import { createHash } from "node:crypto";
import { createPostgresBackend, postgresSchemaSql } from "@engenho/backend-postgres";
import { encodeEnvelope, type Revision } from "@engenho/sdk";
import { oldestPostgres, type Postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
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
      await put(await open(at("store=notified")), "a");
      await expect.poll(() => idle.resourceCount(), patiently).toBe(1);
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
