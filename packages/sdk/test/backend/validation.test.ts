/** How the SDK validates drivers and requests: capabilities, kinds, sizes and cursors. */

import {
  BackendError,
  createBackend,
  createInMemoryBackend,
  type Cursor,
  encodeEnvelope,
  encodeSnapshot,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "./changes/shared-system.ts";
import { MapDriver } from "./map-driver.ts";
import { failure, open, ref } from "./support.ts";

describe("a backend with a list of kinds", () => {
  const kinds = [
    { kind: "Job", scope: "namespaced", defaultNamespace: "main", names: "[a-z]+" },
    { kind: "Node", scope: "cluster" },
    { kind: "Pod", scope: "namespaced", formats: ["yaml"], maxBodyBytes: 200 },
  ] as const;
  const manifest = (kind: string, name: string, namespace?: string): Uint8Array =>
    new TextEncoder().encode(
      JSON.stringify({ apiVersion: "v1", kind, metadata: { name, namespace } }),
    );

  test("a missing namespace becomes the kind's default in every operation and result", async () => {
    await using backend = await createBackend(new MapDriver(), {
      name: "test",
      capabilities: { kinds },
    });
    const full = { kind: "Job", name: "a", namespace: "main" };
    expect((await backend.apply("json", manifest("Job", "a"))).ref).toEqual(full);
    expect((await backend.get({ kind: "Job", name: "a" }, "json")).ref).toEqual(full);
    await backend.delete({ kind: "Job", name: "a" });
  });

  test("the * entry does not affect kinds with their own entry", async () => {
    await using backend = await createBackend(new MapDriver(), {
      name: "test",
      defaultNamespace: "usual",
      capabilities: { kinds: [...kinds, { kind: "*", maxBodyBytes: 100 }] },
    });
    const placeOf = async (kind: string): Promise<string | undefined> =>
      (await backend.apply("json", manifest(kind, "a"))).ref.namespace;
    expect(await Promise.all(["Job", "Secret", "Widget"].map(placeOf))).toEqual([
      "main",
      "usual",
      undefined,
    ]);
    expect(await failure(placeOf("W".repeat(100)))).toMatchObject({ code: "too_large" });
    const named = backend.apply("json", manifest("Job", "A1"));
    expect(await failure(named)).toMatchObject({ code: "invalid_reference", field: "name" });
  });

  test.each([
    ["another kind", "json", manifest("Secret", "a"), { code: "invalid_reference", field: "kind" }],
    ["another name", "json", manifest("Job", "A1"), { code: "invalid_reference", field: "name" }],
    [
      "a namespace on a cluster-scoped kind",
      "json",
      manifest("Node", "a", "b"),
      { code: "invalid_reference", field: "namespace" },
    ],
    [
      "no namespace on a namespaced kind",
      "yaml",
      manifest("Pod", "a"),
      { code: "invalid_reference", field: "namespace" },
    ],
    ["another format", "json", manifest("Pod", "a", "b"), { code: "unsupported_format" }],
    ["a larger body", "yaml", manifest("Pod", "a".repeat(200), "b"), { code: "too_large" }],
  ])("%s is refused", async (_, format, bytes, expected) => {
    await using backend = await createBackend(new MapDriver(), {
      name: "test",
      capabilities: { kinds },
    });
    expect(await failure(backend.apply(format, bytes))).toMatchObject(expected);
    expect(backend.resourceCount()).toBe(0);
  });
});

test("a native body gets its kind's default namespace in the stored envelope", async () => {
  const kinds = [{ kind: "Job", defaultNamespace: "main" }] as const;
  const driver = new MapDriver();
  await using backend = await createBackend(driver, { name: "test", capabilities: { kinds } });
  const payload = Uint8Array.of(1);
  await backend.apply("native", encodeEnvelope({ ref: { kind: "Job", name: "a" }, payload }));
  const full = { kind: "Job", name: "a", namespace: "main" };
  expect((await backend.get(full, "native")).body).toEqual(encodeEnvelope({ ref: full, payload }));
  await backend.restore(await backend.snapshot());
  await using reopened = await createBackend(driver, { name: "test", capabilities: { kinds } });
  expect(reopened.diagnostics()).toMatchObject({ counts: { resources: 1, damaged: 0 } });
});

test.each(["NaN", "0.5", "-1", "1e0", "9007199254740993", ""])(
  "the cursor <epoch>-%s is unknown to the store",
  async (tail) => {
    await using backend = await open(new MapDriver());
    const { cursor } = await backend.list("Job", undefined, "native");
    const since = `${cursor.slice(0, cursor.lastIndexOf("-"))}-${tail}` as Cursor;
    const watch = await backend.watch("Job", undefined, "native", { since });
    expect((await watch[Symbol.asyncIterator]().next()).value).toMatchObject({ type: "reset" });
  },
);

test("an envelope that is mostly not payload is too large, in apply and in restore", async () => {
  await using backend = await open(new MapDriver());
  const small = encodeEnvelope({ ref: ref("a"), payload: Uint8Array.of(1) });
  const padding = new Uint8Array(70_000);
  const head = Uint8Array.of(0xa3, 0x61, 0x7a, 0x5a, 0, 1, 0x11, 0x70);
  const envelope = Uint8Array.of(...head, ...padding, ...small.slice(1));
  expect(await failure(backend.apply("native", envelope))).toMatchObject({ code: "too_large" });
  const snapshot = encodeSnapshot([{ ref: ref("a"), envelope }]);
  expect(await failure(backend.restore(snapshot))).toMatchObject({ code: "too_large" });
});

test.each([
  { restore: "atomic" },
  { externalWrites: true },
  { sharing: "shared", externalWrites: true },
  { fidelity: "semantic" },
  { maxBodyBytes: -1 },
  { formats: ["yaml", "toml"] },
] as const)("a Driver cannot declare %j", async (capabilities) => {
  const driver = new MapDriver();
  await expect(createBackend(driver, { name: "test", capabilities })).rejects.toThrow(TypeError);
  expect(driver.isClosed).toBe(true);
});

test.each([
  [{ externalWrites: false }, {}],
  [{ reads: "linearizable" }, { hasSync: false }],
] as const)("a Driver with changes cannot declare %j: %j", async (capabilities, options) => {
  const driver = new SystemDriver(new SharedSystem(), options);
  await expect(createBackend(driver, { name: "test", capabilities })).rejects.toThrow(TypeError);
});

test("a Driver with changes can declare a shared store", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const capabilities = { sharing: "shared", reads: "read-your-writes" } as const;
  await using backend = await createBackend(driver, { name: "test", capabilities });
  expect(backend.capabilities).toMatchObject(capabilities);
});

test("a Driver with sync and without changes does not open", async () => {
  const driver = Object.assign(new MapDriver(), { sync: async () => 0n });
  await expect(open(driver)).rejects.toThrow("driver.sync requires driver.changes");
});

test.each([0, -1, 1.5])(
  "a driver with maxConcurrentWrites %j does not open",
  async (maxConcurrentWrites) => {
    const driver = Object.assign(new MapDriver(), { maxConcurrentWrites });
    await expect(open(driver)).rejects.toThrow(TypeError);
    expect(driver.isClosed).toBe(true);
  },
);

test.each(["load", "put", "remove", "close"])(
  "a driver without %s does not open",
  async (method) => {
    const driver = Object.assign(new MapDriver(), { [method]: undefined });
    await expect(open(driver)).rejects.toThrow(`driver.${method} must be a function`);
  },
);

test("a driver that cannot load is closed, and its error passed on", async () => {
  const driver = new MapDriver();
  driver.load = () => Promise.reject(new BackendError("locked", "another handle has it"));
  expect(await failure(open(driver))).toMatchObject({ code: "locked" });
  expect(driver.isClosed).toBe(true);
});

test("a close that fails does not hide why the store did not open", async () => {
  const driver = new MapDriver();
  driver.load = () => Promise.reject(new Error("no such table"));
  driver.close = () => Promise.reject(new Error("not open"));
  expect(await failure(open(driver))).toMatchObject({
    code: "internal",
    reason: "no such table",
    verb: "open",
    backend: "test",
  });
});

test("control characters in a kind are escaped in messages", async () => {
  await using backend = await open(new MapDriver());
  const { message } = await failure(backend.list("a\u0085b", undefined, "toml"));
  expect(message).toContain("a\\u0085b does not support the format");
});

describe("invalid options are rejected before the store is loaded", () => {
  const opened = async (options: object, change: object = {}): Promise<unknown> => {
    const driver = Object.assign(new SystemDriver(new SharedSystem()), change);
    const error: unknown = await createBackend(driver, { name: "test", ...options }).catch(
      (reason: unknown) => reason,
    );
    expect([driver.loads, driver.isClosed]).toEqual([0, true]);
    return error;
  };

  test.each([
    ["feedTimeoutMs", 0, RangeError],
    ["feedTimeoutMs", -1, RangeError],
    ["feedTimeoutMs", Number.NaN, RangeError],
    ["closeTimeoutMs", 0, RangeError],
    ["closeTimeoutMs", "10", TypeError],
  ] as const)("%s of %s", async (option, value, type) => {
    const error = await opened({ [option]: value });
    expect(error).toBeInstanceOf(type);
    expect((error as Error).message).toContain(option);
  });

  test.each(["sync", "changes", "read", "replaceAll", "confirm", "mintRevision", "diagnostics"])(
    "driver.%s that is not a function",
    async (method) => {
      const error = await opened({}, { [method]: true });
      expect(error).toBeInstanceOf(TypeError);
      expect((error as Error).message).toContain(`driver.${method}`);
    },
  );

  test("a kind's names that are not a regular expression", async () => {
    const kinds = [{ kind: "Job", scope: "cluster", names: "(" }] as const;
    const error = await opened({ capabilities: { kinds } });
    expect(error).toBeInstanceOf(TypeError);
    expect((error as Error).message).toContain('the names of Job, "("');
  });
});

test("a timeout beyond setTimeout's maximum means no limit", async () => {
  const options = { name: "test", closeTimeoutMs: 2 ** 31, feedTimeoutMs: Infinity };
  await using backend = await createBackend(new SystemDriver(new SharedSystem()), options);
  expect(backend.capabilities.sharing).toBe("shared");
});

describe("a default namespace of the store", () => {
  const manifest = (kind: string): Uint8Array =>
    new TextEncoder().encode(JSON.stringify({ apiVersion: "v1", kind, metadata: { name: "a" } }));

  test("applies to the built-in namespaced kinds in every operation", async () => {
    await using store = await createInMemoryBackend({ defaultNamespace: "shop" });
    const short = { kind: "Pod", name: "a" };
    const full = { ...short, namespace: "shop" };
    expect((await store.apply("json", manifest("Pod"))).ref).toEqual(full);
    const found = await store.get(short, "json");
    expect(found).toMatchObject({ ref: full, body: manifest("Pod") });
    expect((await store.list("Pod", "shop", "json")).items).toHaveLength(1);
    await store.delete(short);
    expect(store.resourceCount()).toBe(0);
  });

  test.each(["Namespace", "ClusterRole", "CustomResourceDefinition", "Cache"])(
    "does not apply to a %s",
    async (kind) => {
      await using store = await createInMemoryBackend({ defaultNamespace: "shop" });
      expect((await store.apply("json", manifest(kind))).ref).toEqual({ kind, name: "a" });
    },
  );

  test("is added to snapshot entries that have none", async () => {
    await using before = await createInMemoryBackend();
    expect((await before.apply("json", manifest("Pod"))).ref).toEqual({ kind: "Pod", name: "a" });
    await using store = await createInMemoryBackend({ defaultNamespace: "shop" });
    await store.restore(await before.snapshot());
    expect((await store.list("Pod", "shop", "json")).items).toHaveLength(1);
  });

  test("keeps an older resource without a namespace reachable, and restores both", async () => {
    const driver = new MapDriver();
    const older = await createBackend(driver, { name: "test" });
    await older.apply("json", manifest("Pod"));
    await using store = await createBackend(driver, { name: "test", defaultNamespace: "shop" });
    await store.apply("json", manifest("Pod"));
    const references = async (): Promise<unknown[]> =>
      (await store.list("Pod", undefined, "json")).items.map((item) => item.ref);
    const short = { kind: "Pod", name: "a" };
    const full = { ...short, namespace: "shop" };
    expect(await references()).toEqual([short, full]);
    await store.restore(await store.snapshot());
    expect(await references()).toEqual([short, full]);
    expect((await store.get(short, "json")).ref).toEqual(short);
    await store.delete(short);
    expect(await references()).toEqual([full]);
    expect((await store.get(short, "json")).ref).toEqual(full);
  });

  test("leaves payloads without a label readable, in their own format and others", async () => {
    await using store = await createInMemoryBackend({ defaultNamespace: "shop" });
    const pod = { kind: "Pod", name: "no" };
    const payload = new TextEncoder().encode("apiVersion: v1\nkind: Pod\nmetadata: {name: no}\n");
    await store.apply("native", encodeEnvelope({ ref: pod, payload }));
    expect((await store.get(pod, "yaml")).body).toEqual(payload);
    const { body } = await store.get(pod, "json");
    expect(JSON.parse(new TextDecoder().decode(body))).toMatchObject({ metadata: { name: "no" } });
  });

  test("must be a valid namespace", async () => {
    const openIn = (defaultNamespace: unknown): Promise<unknown> =>
      createInMemoryBackend({ defaultNamespace: defaultNamespace as string });
    await expect(openIn(1)).rejects.toThrow("defaultNamespace must be a string");
    expect(await failure(openIn(""))).toMatchObject({ code: "invalid_reference" });
  });
});
