/**
 * Records what the fourth release stores, in `data`, as compressed JSON. `shared.ts` and `plugin.ts` in `programs` are that release's
 * tutorial, unchanged. Run it at this path in a clone of commit 1ba4795f:
 *
 *     node --conditions=@engenho/source tests/released/fourth/write-data.ts
 */

import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import type { StoreBackend } from "@engenho/sdk";
import { createObjectStoreBackend } from "@engenho/sdk/object-store";
import { Client } from "../../../packages/etcd-face/test/client.ts";
import { objectsIn } from "./programs/objects.ts";
import { openShared } from "./programs/shared.ts";

const data = join(import.meta.dirname, "data");
const scratch = fs.mkdtempSync(join(tmpdir(), "engenho-fourth-"));
const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
const manifest = (kind: string, name: string, rest: object = {}) =>
  JSON.stringify({ apiVersion: "v1", kind, metadata: { name, namespace: "shop" }, ...rest });

const clusterFile = `faces:
  - name: plane
    protocol: etcd
    port: 0
    store:
      routes:
        - kinds: [Event, Lease]
          store: "memory:"
        - kinds: [Secret]
          store: ./data/secrets
      otherwise: dir:./data/rest?journal=true
`;

const values = {
  "/registry/namespaces/shop": manifest("Namespace", "shop", { metadata: { name: "shop" } }),
  "/registry/configmaps/shop/settings": manifest("ConfigMap", "settings", { data: { a: "1" } }),
  "/registry/secrets/shop/plain": manifest("Secret", "plain", { data: { a: "AP8=" } }),
  "/registry/secrets/shop/encrypted": "k8s:enc:aescbc:v1:key1:\x00\x01\x02",
  "/registry/pods/shop/protobuf": "k8s\x00\n\t\n\x02v1\x12\x03Pod",
  "/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com": JSON.stringify({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "widgets.example.com" },
    spec: {
      group: "example.com",
      scope: "Namespaced",
      names: { kind: "Widget", plural: "widgets" },
      versions: [{ name: "v1", served: true, storage: true }],
    },
  }),
  "/registry/example.com/widgets/shop/blue": manifest("Widget", "blue", { apiVersion: "example.com/v1" }),
  "/bootstrap/token": "a key without a kind",
};

fs.mkdirSync(data, { recursive: true });
save("polled", await recordPolled());
save("objects", await recordObjects());
save("mix", await recordMix());
fs.rmSync(scratch, { recursive: true });

function save(name: string, record: object): void {
  fs.writeFileSync(join(data, `${name}.json.gz`), gzipSync(JSON.stringify(record)));
}

/** Closes the store, and returns its snapshot. */
async function fill(store: StoreBackend, rewrites: number): Promise<string> {
  const apply = (name: string, value: string) =>
    store.apply("json", Buffer.from(manifest("ConfigMap", name, { data: { value } })));
  for (const name of ["large", "other", "deleted"]) await apply(name, "x".repeat(20_000));
  for (let count = 0; count < rewrites; count++) await apply("counter", `${count}`);
  await store.delete({ kind: "ConfigMap", name: "deleted", namespace: "shop" });
  const snapshot = base64(await store.snapshot());
  await store.close();
  return snapshot;
}

async function recordPolled() {
  const root = fs.mkdtempSync(join(scratch, "polled-"));
  const snapshot = await fill(await openShared(join(root, "store.db")), 2);
  return { files: filesOf(root), snapshot };
}

/** The second checkpoint removes the first commits, so the store opens only from a checkpoint. */
async function recordObjects() {
  const objects = new Map<string, Uint8Array>();
  const snapshot = await fill(await createObjectStoreBackend(objectsIn(objects), { name: "map" }), 520);
  return { objects: [...objects].map(([key, bytes]) => [key, base64(bytes)]), snapshot };
}

async function recordMix() {
  const root = fs.mkdtempSync(join(scratch, "mix-"));
  fs.writeFileSync(join(root, "cluster.yaml"), clusterFile);
  const store = await openStore(join(root, "cluster.yaml"));
  const face = await createEtcdFace(store);
  using client = new Client(face.url);
  const keys = [];
  for (const [key, value] of Object.entries(values)) keys.push({ key, value, revision: await client.put(key, value) });
  await face.close();
  const snapshot = base64(await store.snapshot());
  await store.close();
  return { files: filesOf(root), keys, snapshot };
}

/** Files and symbolic links by their paths below the root. Times are in microseconds, because revisions are made of them. */
function filesOf(root: string, directory = "."): Record<string, unknown> {
  const files: Record<string, unknown> = {};
  for (const name of fs.readdirSync(join(root, directory)).toSorted()) {
    const path = join(directory, name);
    const stats = fs.lstatSync(join(root, path), { bigint: true });
    if (stats.isDirectory()) Object.assign(files, filesOf(root, path));
    else if (stats.isSymbolicLink()) files[path] = { link: fs.readlinkSync(join(root, path)) };
    else {
      const bytes = fs.readFileSync(join(root, path), "base64");
      files[path] = {
        mode: Number(stats.mode & 0o777n),
        modified: Number(stats.mtimeNs / 1_000n),
        bytes,
      };
    }
  }
  return files;
}
