/**
 * Records what the fifth release stores, in `data`, as compressed JSON. `driver.ts`, `open.ts` and `plugin.ts` in `programs` are that
 * release's `log` template, unchanged. Run it at this path in a clone of commit a429b29b:
 *
 *     node --conditions=@engenho/source tests/released/fifth/write-data.ts
 */

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import type { StoreBackend } from "@engenho/sdk";
import { postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { Client } from "../../../packages/etcd-face/test/client.ts";

const data = join(import.meta.dirname, "data");
const scratch = fs.mkdtempSync(join(tmpdir(), "engenho-fifth-"));
const backends = [`my-backend=${import.meta.dirname}/programs/plugin.ts`];
const manifest = (kind: string, name: string, rest: object = {}) =>
  JSON.stringify({ apiVersion: "v1", kind, metadata: { name, namespace: "shop" }, ...rest });

fs.mkdirSync(data, { recursive: true });
save("mix", await recordMix(""));
save("shared-mix", await recordMix("my-backend:"));
save("postgres", await recordPostgres());
recordKnownFailure();
fs.rmSync(scratch, { recursive: true });

function save(name: string, record: object): void {
  fs.writeFileSync(join(data, `${name}.json.gz`), gzipSync(JSON.stringify(record)));
}

async function snapshotOf(store: StoreBackend): Promise<string> {
  const snapshot = Buffer.from(await store.snapshot()).toString("base64");
  await store.close();
  return snapshot;
}

/** A mix whose ConfigMaps have moved from `rest` to `side`. `backup` is `side` before that. */
async function recordMix(scheme: string) {
  const root = fs.mkdtempSync(join(scratch, "mix-"));
  const open = (name: string, kinds: readonly string[]) => {
    const routes = [
      { kinds: ["Event"], store: "./events" },
      { kinds, store: `${scheme}./side` },
    ];
    const store = { routes, otherwise: `${scheme}./rest`, misplaced: "move" };
    fs.writeFileSync(join(root, name), JSON.stringify({ faces: [{ name: "shop", protocol: "kubernetes", store }] }));
    return openStore(join(root, name), { backends });
  };
  const old = await open("old.yaml", ["Secret"]);
  const bodies = ["Event", "Secret", "ConfigMap", "Pod"].flatMap((kind) => [manifest(kind, "a"), manifest(kind, "b")]);
  await Promise.all(bodies.map((body) => old.apply("json", Buffer.from(body))));
  await old.close();
  fs.cpSync(join(root, "side"), join(root, "backup"), { recursive: true });
  const snapshot = await snapshotOf(await open("cluster.yaml", ["Secret", "ConfigMap"]));
  return { root, files: filesOf(root), snapshot };
}

async function recordPostgres() {
  const server = await serverForTests(postgres);
  if (server === undefined) throw new Error("PostgreSQL is not available");
  await using database = await startPostgres(server);
  const store = await openStore(`${database.address}?store=plane`);
  const face = await createEtcdFace(store);
  using client = new Client(face.url);
  const values = {
    "/registry/configmaps/shop/settings": manifest("ConfigMap", "settings", { data: { a: "1" } }),
    "/registry/configmaps/shop/large": manifest("ConfigMap", "large", { data: { a: "x".repeat(20_000) } }),
    "/registry/secrets/shop/encrypted": "k8s:enc:aescbc:v1:key1:\x00\x01\x02",
    "/bootstrap/token": "a key without a kind",
  };
  const keys = [];
  for (const [key, value] of Object.entries(values)) keys.push({ key, value, revision: await client.put(key, value) });
  await face.close();
  const snapshot = await snapshotOf(store);
  const dump = execFileSync(join(dirname(database.psql), "pg_dump"), [database.address], { encoding: "utf8" });
  return { dump, keys, snapshot };
}

/** Throws unless the run exits with 0. */
function recordKnownFailure(): void {
  const args = ["--quick", "--known-failure", "CORE-082"];
  const bin = join(import.meta.dirname, "../../../packages/conformance/src/cli/bin.ts");
  const subject = join(import.meta.dirname, "programs/known-bug.ts");
  execFileSync(process.execPath, [...process.execArgv, bin, subject, ...args], { cwd: scratch, stdio: "inherit" });
  fs.writeFileSync(join(data, "known-failure.json"), `${JSON.stringify(args)}\n`);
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
