/** What the first release wrote opens with the packages as they are now, and holds what it held. */

import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statfsSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createFsBackend, type FsBackendOptions } from "@engenho/backend-fs";
import { createRaftBackend } from "@engenho/backend-raft";
import {
  BackendError,
  createInMemoryBackend,
  decodeEnvelope,
  encodeEnvelope,
  type Envelope,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { CatalogSnapshot, loadSnapshot } from "@engenho/sdk/sealed";
import { etcd, serverForTests, startEtcd } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { type EtcdKey, putKeys } from "./put-keys.ts";

/** One resource as it was; bytes are in base64. */
interface Held {
  readonly ref: ResourceRef;
  /** Left out where revisions do not persist. */
  readonly revision?: string;
  readonly envelope: string;
}

interface Root {
  readonly about: string;
  readonly options: Partial<FsBackendOptions>;
  /** Each with its time of modification in microseconds, of which revisions are made. */
  readonly files: Readonly<Record<string, { readonly modified: number; readonly bytes: string }>>;
  readonly holds: readonly Held[];
}

const data = join(import.meta.dirname, "001-c9df5b3a/data");
const readData = (name: string) => JSON.parse(readFileSync(join(data, name), "utf8"));

const bytesOf = (base64: string): Uint8Array => new Uint8Array(Buffer.from(base64, "base64"));
const base64Of = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");

function makeDirectory(parent: string = tmpdir()): string {
  const directory = mkdtempSync(join(parent, "engenho-released-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Expects each resource with its revision and bytes, whole and in the format that it was applied in, and no others. */
async function expectToHold(backend: StoreBackend, holds: readonly Held[]): Promise<void> {
  const found: Held[] = [];
  for (const { ref, revision: expected, envelope } of holds) {
    const { revision, body } = await backend.get(ref, "native");
    found.push({ ref, envelope: base64Of(body), ...(expected !== undefined && { revision }) });
    const { format = "native", payload } = decodeEnvelope(bytesOf(envelope));
    const applied = await backend.get(ref, format);
    expect(applied.body).toEqual(format === "native" ? bytesOf(envelope) : payload);
  }
  expect(found).toEqual(holds);
  expect(backend.resourceCount()).toBe(holds.length);
}

/** Expects a store to take writes like a new one: what it holds restored, one resource replaced and one deleted. */
async function expectToGoOn(backend: StoreBackend, holds: readonly Held[]): Promise<void> {
  await backend.restore(await backend.snapshot());
  const [first, second, ...others] = holds;
  if (first === undefined || second === undefined) throw new Error("there is nothing to change");
  const replaced = encodeEnvelope({ ref: first.ref, payload: Uint8Array.of(1) });
  const { operation, revision } = await backend.apply("native", replaced);
  expect(operation).toBe("replaced");
  await backend.delete(second.ref);
  const kept = others.map(({ ref, envelope }) => ({ ref, envelope }));
  await expectToHold(backend, [
    { ref: first.ref, revision, envelope: base64Of(replaced) },
    ...kept,
  ]);
}

describe("a directory store whose process", () => {
  const names = ["closed", "journal-closed", "journal-killed", "write-killed"];
  const roots: readonly Root[] = [...names, "restore-undecided", "restore-killed"].map((name) =>
    readData(`root-${name}.json`),
  );

  test.each(roots)("was $about", async ({ files, holds, options }) => {
    const root = join(makeDirectory(), "store");
    for (const [path, { modified, bytes }] of Object.entries(files)) {
      const file = join(root, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, bytesOf(bytes));
      const seconds = (modified + 0.5) / 1e6; // half a microsecond more than utimes(2) cuts off
      utimesSync(file, seconds, seconds);
    }
    const backend = await createFsBackend({ root, ...options });
    expect(backend.diagnostics()).toMatchObject({ damaged: [], skipped: { count: 0 } });
    await expectToHold(backend, holds);
    await backend.close();
    await using reopened = await createFsBackend({ root });
    await expectToHold(reopened, holds);
    await expectToGoOn(reopened, holds);
  });
});

test.each([
  { profile: "disk", parent: tmpdir(), type: 0xef53, durability: "power-loss" },
  { profile: "memory", parent: "/dev/shm", type: 0x01021994, durability: "process" },
] as const)(
  "a platform profile of a $profile is held against the directory",
  async ({ profile, parent, type, durability }) => {
    const platformProfile = join(data, `${profile}.profile.json`);
    const opened = await createFsBackend({
      root: makeDirectory(parent),
      durability,
      platformProfile,
    })
      .then((backend) => backend.close())
      .then(() => "opened")
      .catch((error: unknown) => BackendError.from(error).code);
    expect(opened).toBe(statfsSync(parent).type === type ? "opened" : "profile_mismatch");
  },
);

/** Read as text by the first release, and no manifests to Kubernetes, whose reading holds now. */
describe("YAML that apply refuses today stays as it was stored", () => {
  const rest = "apiVersion: v1\nkind: ConfigMap\n";
  test.each([
    ["a name without quotes that is a boolean", "yes", `${rest}metadata: {name: yes}\n`],
    ["a version of YAML", "a", `%YAML 1.2\n---\n${rest}metadata: {name: a}\n`],
    ["a pair of escapes", "a", `${rest}metadata: {name: a}\ndata: {b: "\\ud83d\\ude00"}\n`],
  ])("%s", async (_about, name, text) => {
    const ref = { kind: "ConfigMap", name };
    const payload = new TextEncoder().encode(text);
    const envelope = encodeEnvelope({ ref, format: "yaml", payload });
    const root = join(makeDirectory(), "store");
    const written = await createFsBackend({ root });
    await written.apply("native", envelope);
    await written.close();

    await using backend = await createFsBackend({ root });
    await expect(backend.apply("yaml", payload)).rejects.toMatchObject({
      code: "invalid_manifest",
    });
    const holds = [{ ref, envelope: base64Of(envelope) }];
    for (let turn = 0; turn < 2; turn++) {
      await expectToHold(backend, holds);
      const { items } = await backend.list("ConfigMap", undefined, "yaml");
      expect(items).toMatchObject([{ ref, format: "yaml", body: payload }]);
      await backend.restore(await backend.snapshot());
    }
  });
});

/** The forms in which resources travel. */
interface Wire {
  readonly envelopes: readonly (Omit<Envelope, "payload"> &
    Record<"payload" | "encoded", string>)[];
  readonly snapshot: string;
  readonly holds: readonly Held[];
}

describe("on the wire", () => {
  const { envelopes, snapshot, holds }: Wire = readData("wire.json");

  test("envelopes are read, and written as they were", () => {
    for (const { encoded, payload, ...rest } of envelopes) {
      const envelope = { ...rest, payload: bytesOf(payload) };
      expect(decodeEnvelope(bytesOf(encoded))).toEqual(envelope);
      expect(base64Of(encodeEnvelope(envelope))).toBe(encoded);
    }
  });

  test("a snapshot is restored, and written as it was", async () => {
    await using backend = await createInMemoryBackend();
    await backend.restore(bytesOf(snapshot));
    await expectToHold(backend, holds);
    expect(base64Of(await backend.snapshot())).toBe(snapshot);
  });

  test("a backend's sealed file is restored", async () => {
    await using backend = await createInMemoryBackend();
    await loadSnapshot(backend, join(data, "backend.snap"));
    await expectToHold(backend, holds);
  });

  test("a catalog's sealed file is read, and written as it was", async () => {
    const path = join(data, "catalog.snap");
    const loaded = await CatalogSnapshot.loadFrom(path);
    expect(loaded.lastAppliedIndex).toBe(2n ** 64n - 1n);
    expect(loaded.catalog).toEqual({
      pods: ["nginx", null, true, -1.5e300],
      "Ünï \u{1F4E6}": { nested: [[], {}] },
      numbers: { largest: 2n ** 64n - 1n, below: -(2n ** 63n), exact: 2 ** 53 },
    });
    expect(base64Of(loaded.encode())).toBe(base64Of(readFileSync(path)));
  });
});

const server = await serverForTests(etcd);

/** All that lay below a prefix. */
interface Prefix {
  readonly prefix: string;
  readonly keys: readonly EtcdKey[];
  readonly holds: readonly Held[];
}

test.skipIf(server === undefined)("the keys of a store in etcd", async () => {
  const { prefix, keys, holds }: Prefix = readData("etcd.json");
  if (server === undefined) return;
  await using cluster = await startEtcd({ server });
  await putKeys(cluster.endpoints[0] ?? "", keys);
  await using backend = await createRaftBackend({ endpoints: cluster.endpoints, prefix });
  await expectToHold(backend, holds);
  await expectToGoOn(backend, holds);
});
