/** Lays out the files that a release recorded, and compares a store with what the release showed. */

import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { createKubeApi } from "@engenho/kube-face";
import { decodeEnvelope, decodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { expect, onTestFinished } from "vitest";

type Files = Record<string, { link: string } | { mode: number; modified: number; bytes: string }>;

export function writeFiles(files: Files, root: string): void {
  for (const [name, file] of Object.entries(files)) {
    const path = join(root, name);
    fs.mkdirSync(dirname(path), { recursive: true });
    if ("link" in file) {
      fs.symlinkSync(file.link, path);
    } else {
      fs.writeFileSync(path, Buffer.from(file.bytes, "base64"), { mode: file.mode });
      // Half a microsecond keeps the conversion to seconds from rounding down.
      const seconds = (file.modified + 0.5) / 1e6;
      fs.utimesSync(path, seconds, seconds);
    }
  }
}

export function directoryWith(files: Files): string {
  const root = fs.mkdtempSync(join(tmpdir(), "engenho-released-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  writeFiles(files, root);
  return root;
}

/** Compares decoded entries, for a readable diff. */
export async function expectSnapshot(store: StoreBackend, expected: Uint8Array): Promise<void> {
  const read = (snapshot: Uint8Array) =>
    decodeSnapshot(snapshot).map(({ ref, envelope }) => [
      ref,
      Buffer.from(decodeEnvelope(envelope).payload).toString(),
    ]);
  expect(read(await store.snapshot())).toEqual(read(expected));
}

/** A cluster shows some fields even if they are unset, which earlier releases left out. */
function withoutNewZeros(current: unknown, recorded: unknown): unknown {
  if (typeof current !== "object" || current === null) return current;
  const recordedAt = (key: number | string): unknown => Reflect.get(Object(recorded), key);
  if (Array.isArray(current))
    return current.map((item, index) => withoutNewZeros(item, recordedAt(index)));
  const isZero = (value: unknown): boolean => /^(?:""|0|false|\{\})$/.test(JSON.stringify(value));
  const entries = Object.entries(current)
    .map(([key, value]) => [key, withoutNewZeros(value, recordedAt(key))] as const)
    .filter(([key, value]) => recordedAt(key) !== undefined || !isZero(value));
  return Object.fromEntries(entries);
}

/** The API shows the recorded objects, with the same uids, addresses and owners of fields. */
export async function expectShown(
  store: StoreBackend,
  shown: Record<string, { metadata: object }>,
) {
  const api = await createKubeApi(store);
  try {
    for (const [path, object] of Object.entries(shown)) {
      // It is counted from the start of the server.
      const metadata = { ...object.metadata, resourceVersion: expect.any(String) };
      const current: unknown = await (await api.fetch(path)).json();
      expect(withoutNewZeros(current, object), path).toEqual({ ...object, metadata });
    }
  } finally {
    await api.close();
  }
}

/** Reads `data/NAME.json.gz` of a recording. */
export function readData(recording: string, name: string) {
  const bytes = fs.readFileSync(join(recording, `data/${name}.json.gz`));
  return JSON.parse(gunzipSync(bytes).toString());
}

/** The store has the recorded content, and keeps a write. */
export async function expectWholeAndWritable(open: () => Promise<StoreBackend>, snapshot: string) {
  const ref = { kind: "Secret", name: "a", namespace: "shop" };
  {
    await using store = await open();
    await expectSnapshot(store, Buffer.from(snapshot, "base64"));
    await store.delete(ref, { ifRevision: (await store.get(ref, "json")).revision });
  }
  await using store = await open();
  await expect(store.get(ref, "json")).rejects.toMatchObject({ code: "not_found" });
  expect(store.resourceCount()).toBe(decodeSnapshot(Buffer.from(snapshot, "base64")).length - 1);
}
