/** The cleaner deletes only the versions that it has judged, and also unreadable entries. */

import { createInMemoryBackend, encodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { expect, test, vi } from "vitest";
import { configMap, configMaps, definition, definitions, manifest, serve } from "./support.ts";

const patiently = { timeout: 60_000 };

function putMap(store: StoreBackend, name: string, metadata: object = {}) {
  return store.apply("json", manifest({ ...configMap(name), metadata: { name, ...metadata } }));
}

function putEncrypted(store: StoreBackend, kind: string, namespace: string, name: string) {
  const payload = Buffer.from("k8s:enc:aescbc:v1:key:\0\x01");
  return store.apply("native", encodeEnvelope({ ref: { kind, namespace, name }, payload }));
}

async function namesOf(store: StoreBackend, kind: string): Promise<readonly string[]> {
  return (await store.list(kind, undefined, "native")).items.map(({ ref }) => ref.name);
}

test("a foreground deletion spares dependents that were released after it listed them", async () => {
  await using store = await createInMemoryBackend({ defaultNamespace: "default" });
  const owner = { apiVersion: "v1", kind: "ConfigMap", name: "owner", uid: "1" };
  const owned = { ownerReferences: [owner] };
  await putMap(store, "owner", { uid: "1" });
  for (const name of ["a", "edited", "recreated", "released"]) await putMap(store, name, owned);
  const { send } = await serve({}, store);
  const apply = store.apply.bind(store);
  const spy = vi.spyOn(store, "apply").mockImplementation(async (format, body, options) => {
    const result = await apply(format, body, options);
    if (result.ref.name !== "a") return result;
    spy.mockRestore();
    await putMap(store, "edited", { ...owned, labels: { still: "owned" } });
    await putMap(store, "recreated", { uid: "2" });
    await putMap(store, "released");
    return result;
  });
  await send("DELETE", `${configMaps}/owner`, { propagationPolicy: "Foreground" });
  await expect.poll(() => namesOf(store, "ConfigMap"), patiently).not.toContain("edited");
  await expect.poll(() => namesOf(store, "ConfigMap"), patiently).not.toContain("owner");
  expect(await namesOf(store, "ConfigMap")).toEqual(["recreated", "released"]);
});

test("deletes in flight spare the objects that an atomic restore has brought back", async () => {
  const { store, send } = await serve();
  await send("POST", "/api/v1/namespaces", { metadata: { name: "shop" } });
  for (const name of ["a", "b"]) await putMap(store, name, { namespace: "shop" });
  const snapshot = await store.snapshot();
  const restored = Promise.withResolvers<void>();
  const remove = store.delete.bind(store);
  const spy = vi
    .spyOn(store, "delete")
    .mockImplementation((ref, options) => restored.promise.then(() => remove(ref, options)));
  await send("DELETE", "/api/v1/namespaces/shop");
  await expect.poll(() => spy.mock.calls.length, patiently).toBe(2);
  await store.restore(snapshot);
  restored.resolve();
  await Promise.allSettled(spy.mock.results.map(({ value }) => value));
  // A write waits for the attempts of its object's delete.
  for (const name of ["a", "b"]) {
    const path = `/api/v1/namespaces/shop/configmaps/${name}`;
    expect((await send("PUT", path, { metadata: { name } })).status).toBe(200);
  }
});

test("encrypted objects go with their Namespace and definition, and Nomad jobs stay", async () => {
  const { store, send } = await serve();
  await send("POST", "/api/v1/namespaces", { metadata: { name: "shop" } });
  await send("POST", definitions, definition("Recipe"));
  await putEncrypted(store, "Secret", "shop", "inside");
  await putEncrypted(store, "Secret", "default", "outside");
  await putEncrypted(store, "Job", "shop", "batch");
  await putEncrypted(store, "Recipe.example.com", "default", "soup");
  await store.apply("hcl", Buffer.from('job "nomad" {\n  namespace = "shop"\n}\n'));
  await send("DELETE", `${definitions}/recipes.example.com`);
  await send("DELETE", "/api/v1/namespaces/shop");
  await expect.poll(() => namesOf(store, "Namespace"), patiently).toEqual([]);
  expect(await namesOf(store, "Secret")).toEqual(["outside"]);
  expect(await namesOf(store, "Job")).toEqual(["nomad"]);
  expect(await namesOf(store, "Recipe.example.com")).toEqual([]);
});

test("an encrypted object is deleted only by a request that need not read it", async () => {
  const { store, send } = await serve();
  await send("POST", configMaps, configMap("a"));
  for (const name of ["a", "b"]) await putEncrypted(store, "ConfigMap", "default", name);
  await send("DELETE", `${configMaps}/a?dryRun=All`);
  await send("DELETE", `${configMaps}?dryRun=All`);
  await send("DELETE", `${configMaps}?labelSelector=!keep`);
  const guarded = await send("DELETE", `${configMaps}/a`, { preconditions: { uid: "1" } });
  expect(guarded.status).toBe(409);
  expect(await namesOf(store, "ConfigMap")).toEqual(["a", "b"]);

  expect((await send("DELETE", `${configMaps}/a`)).status).toBe(200);
  expect((await send("GET", `${configMaps}/a`)).status).toBe(404);
  expect(await namesOf(store, "ConfigMap")).toEqual(["b"]);
  await send("DELETE", configMaps);
  expect(await namesOf(store, "ConfigMap")).toEqual([]);
});

test("a terminating Namespace keeps an object in protobuf that has finalizers", async () => {
  const { store, send } = await serve();
  const field = (number: number, text: string): string =>
    String.fromCharCode(8 * number + 2, text.length) + text;
  const payload = Buffer.from(`k8s\0${field(2, field(1, field(14, "example.com/hold")))}`);
  const ref = { kind: "ConfigMap", namespace: "shop", name: "held" };
  await store.apply("native", encodeEnvelope({ ref, payload }));
  await putMap(store, "free", { namespace: "shop" });
  const metadata = { name: "shop", deletionTimestamp: "2020-01-01T00:00:00Z" };
  await store.apply(
    "json",
    Buffer.from(JSON.stringify({ apiVersion: "v1", kind: "Namespace", metadata })),
  );
  await expect.poll(() => namesOf(store, "ConfigMap")).toEqual(["held"]);
  expect((await send("GET", "/api/v1/namespaces/shop")).status).toBe(200);
});

test("a Namespace that is stored as protobuf goes only after its objects", async () => {
  const { store, send } = await serve();
  const ref = { kind: "Namespace", name: "shop" };
  await store.apply("native", encodeEnvelope({ ref, payload: Buffer.from("k8s\0") }));
  await putEncrypted(store, "Secret", "shop", "inside");
  await putMap(store, "held", { namespace: "shop", finalizers: ["example.com/hold"] });
  expect((await send("DELETE", "/api/v1/namespaces/shop")).status).toBe(409);
  await store.delete({ kind: "ConfigMap", namespace: "shop", name: "held" });
  expect((await send("DELETE", "/api/v1/namespaces/shop")).status).toBe(200);
  expect(store.resourceCount()).toBe(0);
});
