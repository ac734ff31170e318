/** Deleting a namespace or a definition deletes the objects in it. */

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { BackendError, wrapBackend } from "@engenho/sdk";
import { configMap, definition, definitions, manifest, mergePatch, serve } from "./support.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

/** Lets the cleaner run once. */
const pause = () => vi.advanceTimersByTimeAsync(1_500);

const namespace = (name: string): object => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
});

test("deleting a namespace deletes its objects and no others", async () => {
  const { send, store } = await serve();
  await send("POST", "/api/v1/namespaces", namespace("shop"));
  await send("POST", "/api/v1/namespaces/shop/configmaps", configMap("a"));
  await send("POST", "/api/v1/namespaces/other/configmaps", configMap("a"));
  expect(await send("DELETE", "/api/v1/namespaces/shop")).toMatchObject({
    status: 200,
    body: { status: { phase: "Terminating" } },
  });
  // `kubectl delete -f` deletes this object after the namespace, and must still find it.
  expect((await send("GET", "/api/v1/namespaces/shop/configmaps/a")).status).toBe(200);
  expect((await send("POST", "/api/v1/namespaces/shop/configmaps", configMap("b"))).status).toBe(
    403,
  );
  await pause();
  await expect.poll(() => store.resourceCount()).toBe(1);
  expect((await send("GET", "/api/v1/namespaces/shop")).status).toBe(404);
  expect((await send("GET", "/api/v1/namespaces/other/configmaps/a")).status).toBe(200);
});

test("an interrupted namespace deletion finishes at the next start", async () => {
  const { store, face, send } = await serve();
  await send("POST", "/api/v1/namespaces", namespace("shop"));
  await store.apply(
    "json",
    manifest({ ...configMap("a"), metadata: { name: "a", namespace: "shop" } }),
  );
  await send("DELETE", "/api/v1/namespaces/shop");
  await face.close();
  expect(store.resourceCount()).toBe(2);
  await serve({}, store);
  await pause();
  await expect.poll(() => store.resourceCount()).toBe(0);
});

test("a namespace that is created again keeps its new objects", async () => {
  const { send, store } = await serve();
  for (const name of ["shop", "other"]) {
    await send("POST", "/api/v1/namespaces", namespace(name));
    await send("DELETE", `/api/v1/namespaces/${name}`);
  }
  await store.delete({ kind: "Namespace", name: "shop" });
  await store.apply("json", manifest(namespace("shop")));
  const create = () => send("POST", "/api/v1/namespaces/shop/configmaps", configMap("a"));
  await expect.poll(async () => (await create()).status).toBe(201);
  await pause();
  // The cleaner handles `other` after `shop`.
  const other = async () => (await send("GET", "/api/v1/namespaces/other")).status;
  await expect.poll(other).toBe(404);
  expect((await send("GET", "/api/v1/namespaces/shop/configmaps/a")).status).toBe(200);
});

test("a namespace stays until its own finalizers are removed", async () => {
  const { send, store } = await serve();
  const metadata = { name: "shop", finalizers: ["example.com/hold"] };
  await send("POST", "/api/v1/namespaces", { metadata });
  await send("POST", "/api/v1/namespaces/shop/configmaps", configMap("a"));
  await send("DELETE", "/api/v1/namespaces/shop");
  await pause();
  await expect.poll(() => store.resourceCount()).toBe(1);
  await pause();
  const release = { metadata: { finalizers: null } };
  expect((await send("PATCH", "/api/v1/namespaces/shop", release, mergePatch)).status).toBe(200);
  await pause();
  await expect.poll(() => store.resourceCount()).toBe(0);
});

const recipes = "/apis/example.com/v1/namespaces/default/recipes";
const recipeDefinition = `${definitions}/recipes.example.com`;
const custom = (kind: string): object => ({
  apiVersion: "example.com/v1",
  kind,
  metadata: { name: "a" },
});

test("an interrupted deletion of a definition finishes at the next start", async () => {
  const { store, face } = await serve();
  await face.close();
  const failing = wrapBackend(store, {
    delete: () => Promise.reject(new BackendError("unavailable", "the system is down")),
  });
  const first = await serve({}, failing);
  await first.send("POST", definitions, definition("Recipe"));
  await first.send("POST", recipes, custom("Recipe"));
  await store.apply("json", manifest(custom("Undefined")));
  expect((await first.send("DELETE", recipeDefinition)).status).toBe(503);
  await first.face.close();

  await serve({}, store);
  await pause();
  await expect.poll(() => store.kinds?.()).toEqual(["Undefined.example.com"]);
});

test("a definition waits for the finalizers of its objects, and accepts no new ones", async () => {
  const { send, store } = await serve();
  await send("POST", definitions, definition("Recipe"));
  await send("POST", recipes, { metadata: { name: "held", finalizers: ["example.com/hold"] } });
  await send("DELETE", recipeDefinition);
  expect((await send("POST", recipes, custom("Recipe"))).status).toBe(405);
  await send("PATCH", `${recipes}/held`, { metadata: { finalizers: null } }, mergePatch);
  await pause();
  await expect.poll(() => store.resourceCount()).toBe(0);
});

test("objects stay when their definition is removed from the store directly", async () => {
  const { send, store } = await serve();
  await send("POST", definitions, definition("Recipe"));
  await send("POST", recipes, custom("Recipe"));
  await store.delete({ kind: "CustomResourceDefinition", name: "recipes.example.com" });
  await pause();
  await pause();
  await send("POST", definitions, definition("Recipe"));
  expect((await send("GET", `${recipes}/a`)).status).toBe(200);
});

test("a foreground deletion removes the dependents, then their owner", async () => {
  const { send, store } = await serve();
  const path = "/api/v1/namespaces/default/configmaps";
  const { body } = await send("POST", path, configMap("owner"));
  const { uid } = body["metadata"] as { uid: string };
  const owner = {
    apiVersion: "v1",
    kind: "ConfigMap",
    name: "owner",
    uid,
    blockOwnerDeletion: true,
  };
  const other = { ...owner, name: "other", uid: "other" };
  await send("POST", path, { metadata: { name: "owned", ownerReferences: [owner] } });
  await send("POST", path, { metadata: { name: "shared", ownerReferences: [owner, other] } });
  await send("DELETE", `${path}/owner`, { propagationPolicy: "Foreground" });
  for (let round = 0; round < 4; round++) await pause();
  await expect.poll(() => store.resourceCount()).toBe(1);
  expect((await send("GET", `${path}/shared`)).body["metadata"]).toMatchObject({
    ownerReferences: [other],
  });
});

test("the default namespace exists and cannot be deleted", async () => {
  const { send, store } = await serve();
  const { body } = await send("GET", "/api/v1/namespaces/default");
  expect(body).toMatchObject({ status: { phase: "Active" } });
  expect((await send("DELETE", "/api/v1/namespaces/default")).status).toBe(403);
  const change = { metadata: { labels: { a: "b" } } };
  await send("PATCH", "/api/v1/namespaces/default", change, "application/merge-patch+json");
  expect(store.resourceCount()).toBe(1);
});

test("requireNamespaces refuses objects in a missing namespace", async () => {
  const { send } = await serve({ requireNamespaces: true });
  const path = "/api/v1/namespaces/shop/configmaps";
  expect(await send("POST", path, configMap("a"))).toMatchObject({
    status: 404,
    body: { message: 'namespaces "shop" not found' },
  });
  await send("POST", "/api/v1/namespaces", namespace("shop"));
  expect((await send("POST", path, configMap("a"))).status).toBe(201);
});

test.each([
  ["another definition", "example.com", "Recipe", "Recipe.example.com"],
  ["a built-in kind", "networking.k8s.io", "Ingress", "Ingress"],
])("deleting a definition keeps objects that belong to %s too", async (_, group, kind, stored) => {
  const { send, store } = await serve();
  await send("POST", definitions, definition("Recipe"));
  const { spec, ...rest } = definition(kind) as { spec: object };
  const name = `typos.${group}`;
  const names = { kind, plural: "typos" };
  await store.apply(
    "json",
    manifest({ ...rest, metadata: { name }, spec: { ...spec, group, names } }),
  );
  await store.apply(
    "json",
    manifest({ apiVersion: `${group}/v1`, kind, metadata: { name: "a", namespace: "default" } }),
  );
  await expect.poll(async () => (await send("DELETE", `${definitions}/${name}`)).status).toBe(200);
  await pause();
  await expect.poll(async () => (await send("GET", `${definitions}/${name}`)).status).toBe(404);
  expect(await store.kinds?.()).toContain(stored);
});
