/** Drivers for a key-value store with short keys, as "Storing entries" in the manual advises. */

import { hash } from "node:crypto";
import {
  BackendError,
  createBackend,
  type DamagedEntry,
  type Driver,
  encodeEnvelope,
  type LoadedEntry,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";
import { assert, describe, expect, test } from "vitest";
import { requirements, type Subject } from "../src/index.ts";
import { groupFailures } from "../src/report/failure-groups.ts";
import { runAll } from "./support/fake-backend.ts";
import { runHere } from "./support/run-command.ts";

type Values = Map<string, Buffer>;

interface Variant {
  /** A longer key is hashed. With 0, the driver follows the advice for that case too. */
  readonly maxKeyLength: number;
  readonly cut: (value: Buffer) => Buffer;
  readonly lacksPlaces?: boolean;
}

const half = (value: Buffer) => value.subarray(0, value.length / 2);
const first20Bytes = (value: Buffer) => value.subarray(0, 20);

function keyOf({ kind, namespace, name }: ResourceRef, { maxKeyLength }: Variant): string {
  const key = JSON.stringify([kind, namespace ?? null, name]);
  return key.length <= maxKeyLength ? key : hash("sha256", key);
}

function valueOf({ ref, revision, envelope }: StoredEntry): Buffer {
  const header = JSON.stringify([ref.name, ref.kind, ref.namespace, revision]);
  return Buffer.concat([Buffer.from(`${header}\n`), envelope]);
}

function entryOf(value: Buffer): LoadedEntry {
  const end = value.indexOf("\n");
  const [name, kind, namespace, revision] = JSON.parse(value.toString("utf8", 0, end));
  const ref = { kind, name, namespace: namespace ?? undefined };
  return { ref, revision, envelope: value.subarray(end + 1) };
}

function damageAt(key: string, value: Buffer, variant: Variant): DamagedEntry {
  const reason = "its header is cut";
  if (key.startsWith("[")) {
    const [kind, namespace, name] = JSON.parse(key);
    return { where: key, reason, known: { kind, namespace, name } };
  }
  const where = `${key} (${value.toString().split('"')[1]})`;
  if (variant.lacksPlaces) return { where, reason, known: {} };
  const hasKey = (ref: ResourceRef) => keyOf(ref, variant) === key;
  return { where, reason, known: {}, mayBe: hasKey, isPlaceOf: hasKey };
}

function openOn(values: Values, variant: Variant, unlock = () => {}) {
  const set = (entry: StoredEntry) => void values.set(keyOf(entry.ref, variant), valueOf(entry));
  const driver: Driver = {
    async load() {
      const entries: LoadedEntry[] = [];
      const damaged: DamagedEntry[] = [];
      for (const [key, value] of values) {
        if (value.includes("\n")) entries.push(entryOf(value));
        else damaged.push(damageAt(key, value, variant));
      }
      return { entries, damaged };
    },
    put: async (entry) => set(entry),
    remove: async (ref) => void values.delete(keyOf(ref, variant)),
    close: async () => unlock(),
  };
  const replaceAll: Driver["replaceAll"] = async (entries) => {
    values.clear();
    for (const entry of entries) set(entry);
  };
  return createBackend(variant.maxKeyLength === 0 ? { ...driver, replaceAll } : driver, {
    name: "hashed",
    capabilities: { durability: "process", sharing: "exclusive" },
  });
}

function subjectOf(variant: Variant): Subject {
  const stores = new Map<string, Values>();
  const locked = new Set<string>();
  const open: Subject["open"] = async ({ directory }) => {
    if (locked.has(directory)) throw new BackendError("locked", "it is open", { verb: "open" });
    locked.add(directory);
    const values = stores.get(directory) ?? new Map();
    stores.set(directory, values);
    return await openOn(values, variant, () => void locked.delete(directory));
  };
  return {
    name: "hashed",
    open,
    reopen: open,
    crash({ directory }, survivor) {
      stores.set(survivor.directory, new Map(stores.get(directory)));
      return open(survivor);
    },
    damage: {
      async truncate({ directory }, ref) {
        const values = stores.get(directory);
        const key = keyOf(ref, variant);
        const value = values?.get(key);
        assert(values && value);
        values.set(key, variant.cut(value));
      },
    },
  };
}

async function resultsOf(variant: Variant) {
  const filter = process.env["SOAK"] === "true" ? undefined : "/^DUR-|^CORE-03/";
  const options = { filter, seed: Number(process.env["SEED"]), thoroughSeconds: 0.3, full: false };
  const report = await runAll(requirements, subjectOf(variant), options);
  expect(report.errors).toEqual([]);
  expect(report.requirements).toContainEqual(expect.objectContaining({ id: "DUR-020" }));
  return report.requirements;
}

describe.each([
  { kept: "half", cut: half, loses: [] },
  // Without the header, nothing tells the kind. DUR-015 is a SHOULD.
  { kept: "20 bytes", cut: first20Bytes, loses: ["DUR-015"] },
])("with a `truncate` that keeps $kept", ({ cut, loses }) => {
  test("a driver that hashes only long keys passes", async () => {
    const results = await resultsOf({ maxKeyLength: 64, cut });
    expect(results.filter(({ status }) => status !== "passed")).toEqual([]);
  });

  test("a driver that hashes every key passes every MUST", async () => {
    const results = await resultsOf({ maxKeyLength: 0, cut });
    expect(results.filter(({ status }) => status !== "passed")).toMatchObject(
      loses.map((id) => ({ id, level: "SHOULD" })),
    );
  });
});

// The suite damages only resources with short names.
test("an apply repairs the damaged value of a long key", async () => {
  const variant = { maxKeyLength: 64, cut: first20Bytes };
  const ref = { kind: "ConfigMap", name: "a".repeat(100) };
  const values: Values = new Map([[keyOf(ref, variant), Buffer.from('["aaaa')]]);
  await using store = await openOn(values, variant);
  await expect(store.list("ConfigMap", undefined, "native")).rejects.toThrow("[corrupt]");
  const payload = new TextEncoder().encode(JSON.stringify({ kind: ref.kind, metadata: ref }));
  await store.apply("native", encodeEnvelope({ ref, format: "json", payload }));
  expect((await store.list("ConfigMap", undefined, "native")).items).toHaveLength(1);
});

test("a driver without `isPlaceOf` is told of it, and its SHOULD has its own heading", async () => {
  const results = await resultsOf({ maxKeyLength: 0, cut: first20Bytes, lacksPlaces: true });
  const headlines = groupFailures(results).map(({ headline }) => headline?.id);
  expect(headlines).toEqual([expect.stringMatching(/^DUR-01[67]$/), "DUR-015"]);
  for (const id of ["DUR-012", "DUR-016", "DUR-017", "DUR-019"])
    expect((await runHere(["explain", id])).stdout).toContain("isPlaceOf");
});
