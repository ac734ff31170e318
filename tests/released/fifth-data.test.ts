/** The current code opens the mixes and the PostgreSQL store of the fifth release. */

import { execFileSync } from "node:child_process";
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import { postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { assert, describe, expect, test } from "vitest";
import { Client } from "../../packages/etcd-face/test/client.ts";
import { directoryWith, expectSnapshot } from "./recorded-data.ts";

const server = await serverForTests(postgres);
const fifth = join(import.meta.dirname, "005-a429b29b");
const backends = [`my-backend=${fifth}/programs/plugin.ts`];
const readRecord = (name: string) =>
  JSON.parse(gunzipSync(readFileSync(join(fifth, `data/${name}.json.gz`))).toString());
const secret = { kind: "Secret", name: "a", namespace: "shop" };

describe.each([
  ["mix", ""],
  ["shared-mix", "my-backend:"],
])("the %s", (name, scheme) => {
  const recorded = readRecord(name);
  const snapshot = Buffer.from(recorded.snapshot, "base64");
  const open = (root: string, file = "cluster.yaml") => openStore(join(root, file), { backends });

  /** Returns the version of each part's record, after putting `root` into its locations. */
  async function versionsAt(root: string): Promise<readonly number[]> {
    const versions = [];
    for (const part of ["side", "rest"]) {
      await using store = await openStore(scheme + join(root, part), { backends });
      const { body } = await store.get({ kind: "MixRecord.engenho.dev", name: "mix" }, "json");
      const text = Buffer.from(body).toString().replaceAll(recorded.root, root);
      await store.apply("json", Buffer.from(text));
      versions.push(JSON.parse(text).version);
    }
    return versions;
  }

  test("opens whole in another directory, and takes writes", async () => {
    const root = directoryWith(recorded.files);
    await using store = await open(root);
    await expectSnapshot(store, snapshot);
    await store.delete(secret);
  });

  test("keeps records that the release reads, until its routes change", async () => {
    const root = directoryWith(recorded.files);
    await versionsAt(root);
    {
      await using store = await open(root);
      await store.apply("native", (await store.get(secret, "native")).body);
    }
    expect(await versionsAt(root)).toEqual([1, 1]);
    const text = readFileSync(join(root, "cluster.yaml"), "utf8");
    writeFileSync(join(root, "cluster.yaml"), text.replace("ConfigMap", "Pod"));
    {
      await using store = await open(root);
      await expectSnapshot(store, snapshot);
    }
    expect(await versionsAt(root)).toEqual([2, 2]);
  });

  test("accepts the loss of its Events, and refuses an old copy of a part", async () => {
    const root = directoryWith(recorded.files);
    rmSync(join(root, "events"), { recursive: true });
    await (await open(root)).close();
    rmSync(join(root, "side"), { recursive: true });
    renameSync(join(root, "backup"), join(root, "side"));
    await expect(open(root)).rejects.toThrow("has gone back in time");
  });
});

test("a mix still takes in a store that is listed as retired", async () => {
  const root = directoryWith(readRecord("mix").files);
  const file = join(root, "cluster.yaml");
  {
    await using other = await openStore(join(root, "other"));
    await other.apply("yaml", Buffer.from("{ apiVersion: v1, kind: Pod, metadata: { name: c } }"));
  }
  writeFileSync(
    file,
    readFileSync(file, "utf8").replace('"otherwise"', '"retired":["./other"],$&'),
  );
  await using store = await openStore(file);
  expect((await store.list("Pod", undefined, "json")).items).toHaveLength(3);
});

test("a shared mix refuses the file that the release has replaced", async () => {
  const file = join(directoryWith(readRecord("shared-mix").files), "old.yaml");
  await expect(openStore(file, { backends })).rejects.toThrow("has replaced these routes");
});

test.skipIf(!server)("the etcd face serves PostgreSQL with the same revisions", async () => {
  const { dump, keys, snapshot } = readRecord("postgres");
  assert(server);
  await using database = await startPostgres(server);
  execFileSync(database.psql, ["-qX", "-v", "ON_ERROR_STOP=1", database.address], { input: dump });
  // The second start reads whatever the first one has migrated.
  for (const start of ["first", "second"]) {
    await using store = await openStore(`${database.address}?store=plane`, { create: false });
    if (start === "first") await expectSnapshot(store, Buffer.from(snapshot, "base64"));
    await using face = await createEtcdFace(store);
    using client = new Client(face.url);
    for (const { key, value, revision } of keys) {
      expect(await client.text(key), `${start} start`).toBe(value);
      expect(await client.get(key), key).toMatchObject({ modRevision: revision });
    }
    expect(await client.put("/bootstrap/new", start)).toBeGreaterThan(keys.at(-1).revision);
  }
});
