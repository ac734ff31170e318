/** The current code opens the tables of each standard recording. */

import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import type { StoreBackend } from "@engenho/sdk";
import { mysql, postgres, serverForTests, startMysql, startPostgres } from "@engenho/testbed";
import { afterAll, assert, describe, expect, test } from "vitest";
import { Client } from "../../packages/etcd-face/test/client.ts";
import { releasedPrograms, standardRecordings } from "../../tools/release/recordings.ts";
import { backendsOf, currentTemplates } from "../../tools/release/store-plugins.ts";
import { expectSnapshot, expectWholeAndWritable, readData } from "./recorded-data.ts";

const repository = join(import.meta.dirname, "../..");
const releasedTemplates = join(releasedPrograms(repository), "templates");
const mysqlServer = await serverForTests(mysql);
const postgresServer = await serverForTests(postgres);

const tables = mysqlServer && (await startMysql(mysqlServer));
afterAll(() => tables?.close());

const cluster = postgresServer && (await startPostgres(postgresServer));
afterAll(() => cluster?.close());
await cluster?.sql("CREATE ROLE reader LOGIN IN ROLE pg_read_all_data");

/** Loads a dump into a new PostgreSQL database, and returns its address. */
async function loadDump(dump: string): Promise<string> {
  assert(cluster);
  await cluster.sql("DROP DATABASE IF EXISTS shop WITH (FORCE)");
  await cluster.sql("CREATE DATABASE shop");
  const address = new URL("shop", cluster.address).href;
  execFileSync(cluster.psql, ["-qX", "-v", "ON_ERROR_STOP=1", address], { input: dump });
  return address;
}

/** Expects that a role is refused if row-level security hides the store's Secrets from it. */
async function expectCounted(address: string): Promise<void> {
  assert(cluster);
  const policy = `ALTER TABLE engenho.engenho_entries ENABLE ROW LEVEL SECURITY;
    DROP POLICY IF EXISTS partial ON engenho.engenho_entries;
    CREATE POLICY partial ON engenho.engenho_entries USING (key NOT LIKE '%Secret%')`;
  execFileSync(cluster.psql, ["-qX", "-c", policy, address], { stdio: "pipe" });
  const opening = openStore(`${address}?user=reader`, { create: false });
  await expect(opening).rejects.toMatchObject({
    code: "permission_denied",
    reason: expect.stringContaining("row-level security"),
  });
}

describe.for(standardRecordings(repository))("the release $name", ({ directory }) => {
  test.skipIf(!mysqlServer)("its SQL tables open with both templates", async () => {
    const { dump, snapshot } = readData(directory, "sql");
    assert(tables);
    const address = tables.address.replace(/^\w+/, "my-backend");
    for (const templates of [releasedTemplates, currentTemplates]) {
      await tables.sql(`DROP DATABASE shop; CREATE DATABASE shop; ${dump}`);
      const backends = backendsOf("sql", templates);
      await expectWholeAndWritable(() => openStore(address, { backends, create: false }), snapshot);
    }
  });

  test.skipIf(!postgresServer)("the etcd face serves its PostgreSQL store", async () => {
    const { dump, keys, entryCount, snapshot } = readData(directory, "postgres");
    const address = await loadDump(dump);
    if (entryCount !== undefined) await expectCounted(address);
    await using store = await openStore(address, { create: false });
    await expectSnapshot(store, Buffer.from(snapshot, "base64"));
    await using face = await createEtcdFace(store);
    using client = new Client(face.url);
    for (const { key, value, revision } of keys) {
      expect(await client.text(key), key).toBe(value);
      expect(await client.get(key), key).toMatchObject({ modRevision: revision });
    }
    expect(await client.put("/bootstrap/new", "value")).toBeGreaterThan(keys.at(-1).revision);
    await expectCounted(address);
  });
});

const withPostgresTemplate = standardRecordings(repository).filter(({ directory }) =>
  existsSync(join(directory, "data/postgres-template.json.gz")),
);

function openWith(templates: string, address: string): Promise<StoreBackend> {
  return openStore(address.replace(/^\w+/, "my-backend"), {
    backends: backendsOf("postgres", templates),
    create: false,
  });
}

test.skipIf(!postgresServer).for(withPostgresTemplate)(
  "the last release's PostgreSQL template and today's share the tables of $name",
  async ({ directory }) => {
    const { dump, snapshot } = readData(directory, "postgres-template");
    const address = await loadDump(dump);
    for (const [writer, reader] of [
      [releasedTemplates, currentTemplates],
      [currentTemplates, releasedTemplates],
    ] as const) {
      await using other = await openWith(reader, address);
      await expectWholeAndWritable(() => openWith(writer, address), snapshot);
      expect((await other.list("Secret", "shop", "json")).items).toHaveLength(1);
      await other.restore(Buffer.from(snapshot, "base64"));
    }
  },
);
