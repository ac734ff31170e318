/** A snapshot file comes back whole, or is refused before the first write. */

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  BackendError,
  createInMemoryBackend,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
  type SnapshotFacts,
} from "@engenho/sdk";
import { decodeSnapshotFile, encodeSnapshotFile } from "@engenho/sdk/internal";
import { saveSnapshot } from "@engenho/sdk/sealed";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import {
  bin,
  configMap,
  engenho,
  fileWith,
  names,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

async function snapshotFileOf(store: string): Promise<Buffer> {
  const file = join(await temporaryDirectory(), "backup");
  expect(await engenho("snapshot", store, file)).toMatchObject({ status: 0 });
  return readFile(file);
}

async function contentOf(address: string): Promise<string> {
  await using store = await openStore(address);
  return Buffer.from(await store.snapshot()).toString("latin1");
}

function replaced(bytes: Uint8Array, from: string, to: string): Buffer {
  const text = Buffer.from(bytes).toString("latin1");
  expect(text).toContain(from);
  return Buffer.from(text.replace(from, to), "latin1");
}

function fileOf(snapshot: Uint8Array, facts: SnapshotFacts): Uint8Array {
  return new Uint8Array(Buffer.concat(encodeSnapshotFile(snapshot, facts)));
}

const snapshotOf = (objectNames: readonly string[]): Uint8Array =>
  encodeSnapshot(
    objectNames.map((name) => {
      const ref = { kind: "ConfigMap", name, namespace: "default" };
      return {
        ref,
        envelope: encodeEnvelope({ ref, format: "yaml", payload: Buffer.from(configMap(name)) }),
      };
    }),
  );

const small = snapshotOf(["a", "b"]);

test("neither adding the hash nor checking it copies the snapshot", () => {
  const snapshot = snapshotOf(Array.from({ length: 1_000 }, (_, number) => `map-${number}`));
  const pieces = encodeSnapshotFile(snapshot, {});
  const copied = pieces.filter(({ buffer }) => buffer !== snapshot.buffer);
  expect(Buffer.concat(copied).length).toBeLessThan(200);
  const file = Buffer.concat(pieces);
  expect(decodeSnapshotFile(file, { keepsNotes: true }).bytes).toBe(file);
  const { hash, bytes } = decodeSnapshotFile(file);
  expect([hash, Buffer.compare(bytes, snapshot)]).toEqual(["matches", 0]);
});

test("after a change of any one byte, a restore refuses or restores the original", async () => {
  const source = await storeWith(configMap("a") + configMap("b"));
  const [bytes, original] = [await snapshotFileOf(source), await contentOf(source)];
  const target = `dir:${await storeWith(configMap("healthy"))}?durability=process`;
  const [before, file] = [await contentOf(target), await fileWith("damaged", "")];
  const reset = await fileWith("reset", Buffer.from(before, "latin1"));
  // The first bytes hold the hash, and decide whether it is found.
  const offsets = fc.oneof(fc.nat(100), fc.nat(bytes.length - 1));
  const property = fc.property(offsets, fc.integer({ min: 1, max: 255 }), async (offset, mask) => {
    await writeFile(
      file,
      bytes.map((byte, at) => (at === offset ? byte ^ mask : byte)),
    );
    const { status } = await engenho("restore", target, file, "--replace");
    expect(await contentOf(target)).toBe(status === 0 ? original : before);
    if (status === 0) await engenho("restore", target, reset, "--replace");
  });
  const numRuns = process.env["SOAK"] === "true" ? 1_000 : 40;
  await fc.assert(property, { seed: Number(process.env["SEED"]), numRuns });
});

test("no value of a byte around the hash makes a file pass with other content", () => {
  const noted = { scope: [{ kinds: ["Role"], namespaces: [] }, {}] };
  const file = fileOf(small, noted);
  const original = JSON.stringify([noted, decodeSnapshot(small)]);
  const passed = new Set<string>();
  for (let offset = 0; offset < 100; offset++) {
    for (let mask = 0; mask < 256; mask++) {
      const changed = file.with(offset, (file[offset] ?? 0) ^ mask);
      try {
        const { bytes, facts, hash } = decodeSnapshotFile(changed);
        if (hash !== "differs") passed.add(JSON.stringify([facts, decodeSnapshot(bytes)]));
      } catch (error) {
        if (!BackendError.is(error, "corrupt")) throw error;
      }
    }
  }
  expect([...passed]).toEqual([original]);
});

test("equal stores give equal files, which programs restore", async () => {
  const [source, copy] = [await storeWith(configMap("a")), await temporaryDirectory()];
  await engenho("copy", source, copy);
  const bytes = await snapshotFileOf(source);
  expect(await snapshotFileOf(copy)).toEqual(bytes);
  await using store = await createInMemoryBackend();
  await store.restore(bytes);
  expect(Buffer.from(await store.snapshot()).toString("latin1")).toBe(await contentOf(source));
});

test("standard input is checked before the target is created", async () => {
  const target = join(await temporaryDirectory(), "new");
  const input = replaced(fileOf(small, {}), "blue", "glue");
  const { status, stderr } = spawnSync(process.execPath, [bin, "restore", target, "-"], {
    input,
    encoding: "utf8",
  });
  expect([status, existsSync(target)]).toEqual([1, false]);
  expect(stderr).toContain("standard input is damaged");
});

test.each([
  ["a value", "blue", "glue", "configmap/a\nconfigmap/b"],
  ["an envelope", "payload", "paylord", "configmap/b"],
  ["a format", "yaml", "yawl", "configmap/b"],
  ["a reference", "default", "defiant", "configmap/b"],
])("the flag that a refusal names restores a file with damage in %s", async (_, from, to, left) => {
  const file = await fileWith("backup", replaced(fileOf(small, {}), from, to));
  const target = await temporaryDirectory();
  const refusal = await engenho("restore", target, file);
  expect(refusal.status).toBe(1);
  const { status, stderr } = await engenho(
    "restore",
    target,
    file,
    ...(refusal.stderr.match(/--[a-z-]+/g) ?? []),
  );
  expect(status).toBe(0);
  expect(stderr.includes("/a cannot be read, and is left out")).toBe(left === "configmap/b");
  expect(await names("cm", target)).toBe(left);
  expect(await engenho("diff", file, target)).toMatchObject({
    status: 3,
    stderr: expect.stringContaining("does not match its hash"),
  });
});

test("a dry run into memory checks a file, and names its damaged manifests", async () => {
  const check = async (bytes: Uint8Array) =>
    engenho("restore", "memory:", await fileWith("backup", bytes), "--dry-run");
  const broken = replaced(small, '"blue"', '"blue ');
  const naming = expect.stringContaining("the manifest of ConfigMap default/a is damaged");
  const whole = await check(fileOf(small, {}));
  expect(whole).toMatchObject({ status: 0, stderr: expect.not.stringContaining("warning") });
  expect(await check(fileOf(broken, {}))).toMatchObject({ status: 0, stderr: naming });
  const changedLater = replaced(fileOf(small, {}), '"blue"', '"blue ');
  expect(await check(changedLater)).toMatchObject({ status: 1, stderr: naming });
  expect(await check(small)).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("has no hash"),
  });
});

test("a sealed file is restored and checked, and a catalog is named as one", async () => {
  await using source = await createInMemoryBackend();
  await source.restore(small);
  const [file, target] = [await fileWith("sealed", ""), await temporaryDirectory()];
  await saveSnapshot(source, file);
  expect(await engenho("restore", target, file)).toMatchObject({ status: 0 });
  expect(await engenho("diff", target, file, "--exact")).toMatchObject({ status: 0 });
  await writeFile(file, replaced(await readFile(file), "blue", "glue"));
  expect((await engenho("restore", "memory:", file)).stderr).toMatch(
    /another program has edited.*--skip-hash-check/,
  );
  expect(await engenho("restore", "memory:", file, "--skip-hash-check")).toMatchObject({
    status: 0,
  });
  await writeFile(file, replaced(await readFile(file), "backend", "catalog"));
  expect((await engenho("restore", "memory:", file)).stderr).toContain(
    "this is a catalog snapshot",
  );
});

test("snapshot prints the store's warnings", async () => {
  const store = await storeWith(configMap("a"));
  await engenho("copy", store, join(store, "inner"));
  const { stderr } = await engenho("snapshot", store, join(await temporaryDirectory(), "backup"));
  expect(stderr.match(/warning: .*inner is another store/g)).toHaveLength(1);
});
