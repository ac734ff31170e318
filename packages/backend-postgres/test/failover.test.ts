/** Several servers on one store, and the promotion of a replica that has missed writes. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { postgresSchemaSql } from "@engenho/backend-postgres";
import {
  findServer,
  oldestPostgres,
  pgbouncer,
  serverForTests,
  startPgBouncer,
  startPostgres,
} from "@engenho/testbed";
import { checkTwoServers, startRelay, startServing } from "@engenho/testbed/faults";
import { Client } from "pg";
import { assert, describe, expect, onTestFinished, test } from "vitest";
import { manifest, names, open, patiently, put, server, start } from "./support.ts";

const isSoak = process.env["SOAK"] === "true";
const pooler = await serverForTests(pgbouncer);
const servers = [
  { age: "newest", found: server },
  { age: "oldest", found: await serverForTests(oldestPostgres) },
].filter(({ found }) => found !== undefined);

interface ConfigMap {
  readonly metadata: { readonly name: string; readonly resourceVersion: string };
  readonly data: Readonly<Record<string, string>>;
}

async function serve(address: string) {
  const served = await startServing(address, {});
  onTestFinished(() => served.kill());
  const url = `${served.url}/api/v1/namespaces/default/configmaps`;
  return {
    output: () => served.output(),
    async create(name: string): Promise<number> {
      const headers = { "content-type": "application/json" };
      return (await fetch(url, { method: "POST", headers, body: manifest(name) })).status;
    },
    async patch(name: string, patch: object): Promise<number> {
      const headers = { "content-type": "application/merge-patch+json" };
      return (
        await fetch(`${url}/${name}`, { method: "PATCH", headers, body: JSON.stringify(patch) })
      ).status;
    },
    list: async () => ((await (await fetch(url)).json()) as { items?: ConfigMap[] }).items,
  };
}

describe.skipIf(server === undefined)("on a real PostgreSQL", { timeout: 300_000 }, () => {
  test("the clients of two servers see a linearizable history", async () => {
    await using database = await start();
    const { writes, violations } = await checkTwoServers({
      endpoint: { host: "127.0.0.1", port: database.port },
      addressAt: ({ port }) => `${database.address}?port=${port}`,
      requests: isSoak ? 100 : 40,
      kills: isSoak ? 3 : 0,
    });
    expect(violations).toEqual([]);
    expect(writes).toBeGreaterThan(10);
  });

  test("after a lagging replica is promoted, two servers agree with it and lose none of its writes", async () => {
    await using primary = await start();
    await open(primary.address);
    await using replica = await primary.startReplica();
    const relay = await startRelay({ host: "127.0.0.1", port: replica.port, delayMs: 5 });
    onTestFinished(() => relay.close());
    const through = (port: number) =>
      `postgresql://postgres@127.0.0.1:${port},127.0.0.1:${primary.port}/postgres`;
    const early = await serve(through(replica.port));
    const late = await serve(through(relay.port));
    expect(await early.create("base")).toBe(201);
    const head = "SELECT position FROM engenho.engenho_stores";
    await expect
      .poll(async () => (await replica.sql(head)) === (await primary.sql(head)), patiently)
      .toBe(true);

    await replica.kill();
    expect(await late.create("lost")).toBe(201);
    expect(await late.patch("base", { data: { lost: "yes" } })).toBe(200);
    const resourceVersion = (await early.list())?.[0]?.metadata.resourceVersion;
    relay.block();
    await primary.kill();
    await replica.restart();
    await replica.promote();

    // The same writes again, so that a counter would be back at the same position.
    await expect.poll(early.list, patiently).toBeDefined();
    expect(await early.create("kept")).toBe(201);
    expect(await early.patch("base", { data: { early: "yes" } })).toBe(200);
    expect(
      await early.patch("base", { metadata: { resourceVersion }, data: { stale: "yes" } }),
    ).toBe(409);
    relay.restore();
    await expect.poll(() => late.patch("base", { data: { late: "yes" } }), patiently).toBe(200);

    const stored = await names(await open(replica.address));
    expect(stored).toEqual(["base", "kept"]);
    for (const one of [early, late]) {
      const items = await one.list();
      expect(items?.map(({ metadata }) => metadata.name)).toEqual(stored);
      expect(items?.[0]?.data).toEqual({ value: "", early: "yes", late: "yes" });
      await expect.poll(one.output, patiently).toContain("acknowledged writes may be lost");
    }
  });

  test.for(servers)(
    "a logical replica on the $age server is a standby while its subscription is enabled",
    async ({ found }) => {
      assert(found);
      await using database = await startPostgres(found, { settings: { wal_level: "logical" } });
      await database.sql("CREATE ROLE app LOGIN");
      await database.sql("CREATE DATABASE replica");
      const at = (name: string): string => `${database.address}?user=app&dbname=${name}`;
      const replica = new Client(new URL("replica", database.address).href);
      await replica.connect();
      replica.on("error", () => {});
      const script = postgresSchemaSql({ writer: "app" });
      await replica.query(script + postgresSchemaSql({ schema: "own", writer: "app" }));
      await database.sql(`${script} CREATE PUBLICATION stores FOR TABLE engenho.engenho_stores`);
      // A subscription cannot create a slot on its own server.
      await database.sql("SELECT pg_create_logical_replication_slot('stores', 'pgoutput')");
      await replica.query(`CREATE SUBSCRIPTION stores CONNECTION '${database.address}'
        PUBLICATION stores WITH (create_slot = false, copy_data = false)`);

      await expect(open(at("replica"))).rejects.toMatchObject({
        code: "unavailable",
        reason: expect.stringContaining("logical replica"),
      });
      await put(await open(at("postgres")), "a");
      await put(await open(`${at("replica")}&schema=own`), "a");
      await replica.query("ALTER SUBSCRIPTION stores DISABLE");
      await put(await open(`${at("replica")}&store=promoted`), "a");
      await replica.end();
    },
  );

  test("after a host has gone silent, the next one is tried first", async () => {
    await using database = await start();
    const relay = await startRelay({ host: "127.0.0.1", port: database.port });
    onTestFinished(() => relay.close());
    const hosts = `127.0.0.1:${relay.port},127.0.0.1:${database.port}`;
    await open(database.address);
    const store = await open(`postgres://postgres@${hosts}/postgres?timeout=2s&poll=1h`);
    relay.silence();
    await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
    await names(store);
    // New connections to the first host would have worked, but the store has made none.
    relay.silence();
    expect(await names(store)).toEqual([]);
  });

  test("a commit that waits for a synchronous standby names it, and blocks no other store", async () => {
    await using primary = await start({ settings: { synchronous_standby_names: "gone" } });
    const local = { PGOPTIONS: "--synchronous_commit=local" };
    await open(primary.address, local);
    const other = await open(`${primary.address}?store=other`, local);
    const failure = await put(await open(`${primary.address}?timeout=2s`), "a").catch(String);
    await put(other, "b");
    expect(failure).toContain("synchronous standby");
  });

  test.for(["read\\ committed", "serializable"])(
    "a commit whose wait for a synchronous standby is cancelled is not acknowledged, at %s without warnings",
    async (level) => {
      await using primary = await start({ settings: { synchronous_standby_names: "gone" } });
      await open(primary.address, { PGOPTIONS: "--synchronous_commit=local" });
      const store = await open(primary.address, {
        PGOPTIONS: `--statement_timeout=2s --client_min_messages=error --default_transaction_isolation=${level}`,
      });
      await expect(put(store, "a")).rejects.toMatchObject({
        code: "unavailable",
        outcome: "unknown",
      });
      // A retry must not find the write and call it unchanged.
      await expect(put(store, "a")).rejects.toMatchObject({ code: "unavailable" });
    },
  );

  test.skipIf(pooler === undefined)(
    "a pooler that switches to a standby causes no stale read",
    async () => {
      await using primary = await start();
      await using bouncer = await startPgBouncer(await findServer(pgbouncer), primary.port);
      const store = await open(`${bouncer.address}?poll=1h`);
      await put(store, "a");
      await writeFile(join(await primary.sql("SHOW data_directory"), "standby.signal"), "");
      await primary.restart();
      await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
      await expect(put(store, "b")).rejects.toMatchObject({ code: "unavailable", outcome: "none" });
      await primary.promote();
      await expect.poll(() => names(store), patiently).toEqual(["a"]);
    },
  );
});
