/** The current code opens the logs and the mix of the fourth release, and writes to them. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import type { StoreBackend } from "@engenho/sdk";
import { createObjectStoreBackend } from "@engenho/sdk/object-store";
import { expect, test } from "vitest";
import { Client } from "../../packages/etcd-face/test/client.ts";
import { objectsIn } from "./004-1ba4795f/programs/objects.ts";
import { directoryWith, expectSnapshot } from "./recorded-data.ts";

const fourth = join(import.meta.dirname, "004-1ba4795f");
const readRecord = (name: string) =>
  JSON.parse(gunzipSync(readFileSync(join(fourth, `data/${name}.json.gz`))).toString());

async function expectSharedStore(open: () => Promise<StoreBackend>, snapshot: string) {
  await using writer = await open();
  await using reader = await open();
  await expectSnapshot(reader, Buffer.from(snapshot, "base64"));
  const ref = { kind: "ConfigMap", name: "large", namespace: "shop" };
  await writer.delete(ref, { ifRevision: (await reader.get(ref, "json")).revision });
  await expect(reader.get(ref, "json")).rejects.toMatchObject({ code: "not_found" });
}

test("a withPolling driver opens its database", async () => {
  const { files, snapshot } = readRecord("polled");
  const address = `sqlite:${directoryWith(files)}/store.db`;
  const backends = [`sqlite=${fourth}/programs/plugin.ts`];
  await expectSharedStore(() => openStore(address, { create: false, backends }), snapshot);
});

test("an object store opens from a checkpoint in parts", async () => {
  const record = readRecord("objects");
  const objects = new Map<string, Uint8Array>();
  for (const [key, bytes] of record.objects) objects.set(key, Buffer.from(bytes, "base64"));
  expect(objects.has("0000000000000001.commit")).toBe(false);
  const open = () => createObjectStoreBackend(objectsIn(objects), { name: "map", create: false });
  await expectSharedStore(open, record.snapshot);
});

test("a mix opens whole for reading", async () => {
  const { files, snapshot } = readRecord("mix");
  const address = join(directoryWith(files), "cluster.yaml");
  await using store = await openStore(address, { readOnly: true });
  await expectSnapshot(store, Buffer.from(snapshot, "base64"));
});

test("the etcd face serves a mix with the same values and revisions", async () => {
  const { files, keys } = readRecord("mix");
  const address = join(directoryWith(files), "cluster.yaml");
  // The second start reads whatever the first one has migrated.
  for (const start of ["first", "second"]) {
    await using store = await openStore(address);
    await using face = await createEtcdFace(store);
    using client = new Client(face.url);
    for (const { key, value, revision } of keys) {
      expect(await client.text(key), `${start} start`).toBe(value);
      expect(await client.get(key), key).toMatchObject({ modRevision: revision });
    }
    expect(await client.put("/bootstrap/new", start)).toBeGreaterThan(keys.at(-1).revision);
  }
});
