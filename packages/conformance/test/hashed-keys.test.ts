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
import { assert, expect, test } from "vitest";
import { requirements, type Subject } from "../src/index.ts";
import { runAll } from "./support/fake-backend.ts";
import { runHere } from "./support/run-command.ts";

type Values = Map<string, Buffer>;

interface Variant {
  /** Short keys get a hash too, so that the suite damages hashed ones. */
  readonly hashesAll: boolean;
  readonly lacks?: "isPlaceOf" | "replaceAll";
}

const keptLength = 64;

function keyOf({ kind, namespace = "", name }: ResourceRef, { hashesAll }: Variant): string {
  const key = [kind, namespace, name].map((field) => encodeURIComponent(field)).join("/");
  if (key.length <= keptLength && !hashesAll) return key;
  return `${key.slice(0, keptLength)}#${hash("sha256", key)}`;
}

function valueOf({ ref, revision, envelope }: StoredEntry): Buffer {
  return Buffer.concat([Buffer.from(`${JSON.stringify({ ref, revision })}\n`), envelope]);
}

function entryOf(value: Buffer): LoadedEntry {
  const end = value.indexOf("\n");
  return { ...JSON.parse(value.toString("utf8", 0, end)), envelope: value.subarray(end + 1) };
}

function damageAt(key: string, variant: Variant): DamagedEntry {
  const wholeFields = key.split("/").filter((field) => !field.includes("#"));
  const [kind, namespace, name] = wholeFields.map((field) => decodeURIComponent(field));
  const known = { kind, namespace: namespace === "" ? null : namespace, name };
  const damaged = { where: key, reason: "its header is cut", known };
  if (name !== undefined || variant.lacks === "isPlaceOf") return damaged;
  const hasKey = (ref: ResourceRef) => keyOf(ref, variant) === key;
  return { ...damaged, mayBe: hasKey, isPlaceOf: hasKey };
}

function openOn(values: Values, variant: Variant, unlock = () => {}) {
  const set = (entry: StoredEntry) => void values.set(keyOf(entry.ref, variant), valueOf(entry));
  const driver: Driver = {
    async load() {
      const entries: LoadedEntry[] = [];
      const damaged: DamagedEntry[] = [];
      for (const [key, value] of values) {
        if (value.includes("\n")) entries.push(entryOf(value));
        else damaged.push(damageAt(key, variant));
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
  return createBackend(variant.lacks === "replaceAll" ? driver : { ...driver, replaceAll }, {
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
        values.set(key, value.subarray(0, 20));
      },
    },
  };
}

async function failuresOf(variant: Variant) {
  const filter = process.env["SOAK"] === "true" ? undefined : "/^DUR-|^CORE-03/";
  const options = { filter, seed: Number(process.env["SEED"]), thoroughSeconds: 0.3, full: false };
  const report = await runAll(requirements, subjectOf(variant), options);
  expect(report.errors).toEqual([]);
  expect(report.requirements).toContainEqual(expect.objectContaining({ id: "DUR-020" }));
  const failed = report.requirements.filter(({ status }) => status !== "passed");
  return failed.map(({ id, message }) => `${id} ${message}`);
}

test.each([false, true])(
  "a driver that follows the manual passes: hashesAll %s",
  async (hashesAll) => {
    expect(await failuresOf({ hashesAll })).toEqual([]);
  },
);

test.for([
  { lacks: "isPlaceOf", ids: ["DUR-012", "DUR-016", "DUR-017", "DUR-019"] },
  { lacks: "replaceAll", ids: ["DUR-020"] },
] as const)("a driver without $lacks fails, and `explain` names it", async ({ lacks, ids }) => {
  const failures = await failuresOf({ hashesAll: true, lacks });
  for (const id of ids) {
    expect(failures).toContainEqual(expect.stringContaining(id));
    expect((await runHere(["explain", id])).stdout).toContain(lacks);
  }
});

// The suite damages only resources with short names.
test("an apply repairs the damaged value of a long key", async () => {
  const variant = { hashesAll: false };
  const ref = { kind: "ConfigMap", name: "a".repeat(100) };
  const values: Values = new Map([[keyOf(ref, variant), Buffer.from("{")]]);
  await using store = await openOn(values, variant);
  await expect(store.get(ref, "native")).rejects.toThrow("[corrupt]");
  await expect(store.list("ConfigMap", undefined, "native")).rejects.toThrow("[corrupt]");
  const payload = new TextEncoder().encode(JSON.stringify({ kind: ref.kind, metadata: ref }));
  await store.apply("native", encodeEnvelope({ ref, format: "json", payload }));
  expect((await store.list("ConfigMap", undefined, "native")).items).toHaveLength(1);
});
