/** Mixes with a part whose system manages its objects, as a Kubernetes cluster does. */

import {
  type ApiResource,
  BackendError,
  decodeSnapshot,
  encodeEnvelope,
  type KindDomain,
  managedBy,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { Face, faces, mix } from "../src/index.ts";
import { failureOf, manifest, memory } from "./support.ts";

const clusterKinds: readonly KindDomain[] = [
  { kind: "ConfigMap", scope: "namespaced", defaultNamespace: "team", names: "[a-z]+" },
  { kind: "Namespace", scope: "cluster", names: "[a-z]+" },
  { kind: "*" },
];

function apiResource(kind: string, namespaced: boolean): ApiResource {
  const singular = kind.toLowerCase();
  const names = { plural: `${singular}s`, singular, shortNames: [], categories: [] };
  return { group: "", versions: ["v1"], kind, referenceKind: kind, namespaced, ...names };
}

/**
 * An in-memory store that declares the capabilities of a cluster whose context has the namespace
 * `team`.
 */
async function cluster(members: Partial<StoreBackend> = {}): Promise<StoreBackend> {
  const store = await memory("cluster", {
    formats: ["yaml", "json"],
    defaultNamespace: "team",
    kinds: clusterKinds.map((entry) => ({ ...entry, managed: "objects" })),
  });
  const apiResources = async (): Promise<readonly ApiResource[]> => [
    apiResource("ConfigMap", true),
    apiResource("Namespace", false),
  ];
  return wrapBackend(store, { apiResources, ...members });
}

test("a namespace can be routed to a cluster, which then manages only that namespace", async () => {
  const managed = await cluster();
  const plain = await memory("plain");
  await using store = await mix({
    defaultNamespace: "default",
    routes: [{ namespaces: ["other"], backend: managed }],
    otherwise: plain,
  });
  for (const kind of ["ConfigMap", "Widget.example.com"]) {
    expect(managedBy(store.capabilities, kind, "other")).toBe("objects");
    expect(managedBy(store.capabilities, kind, "shop")).toBeUndefined();
  }
  expect(managedBy(store.capabilities, "Namespace")).toBeUndefined();
  expect(store.capabilities.defaultNamespace).toBeUndefined();
  expect(await store.apiResources?.()).toMatchObject([{ kind: "ConfigMap" }]);

  await store.apply("json", manifest("ConfigMap", "one", "other"));
  await store.apply("json", manifest("Namespace", "name-with-dashes"));
  expect((await store.apply("json", manifest("ConfigMap", "two"))).ref.namespace).toBe("default");
  expect([managed.resourceCount(), plain.resourceCount()]).toEqual([1, 2]);
});

test("a namespace can be routed away from a cluster, also in a nested mix", async () => {
  const inner = await mix({
    defaultNamespace: "default",
    routes: [{ namespaces: ["drafts"], backend: await memory("plain") }],
    otherwise: await cluster(),
  });
  await using store = await mix({
    routes: [{ kinds: ["Event"], backend: await memory("events") }],
    otherwise: inner,
  });
  const { capabilities } = store;
  expect(managedBy(capabilities, "ConfigMap", "shop")).toBe("objects");
  expect(managedBy(capabilities, "ConfigMap", "drafts")).toBeUndefined();
  expect(managedBy(capabilities, "Event", "shop")).toBeUndefined();
  expect(capabilities.defaultNamespace).toBe("team");
  const { ref } = await store.apply("json", manifest("ConfigMap", "one"));
  expect(ref.namespace).toBe("team");
  expect((await store.get({ kind: "ConfigMap", name: "one" }, "json")).ref).toEqual(ref);
});

test("a name must be valid in every part that can store its kind", async () => {
  const short = await memory("short", { kinds: [{ kind: "ConfigMap", names: ".{1,3}" }] });
  await using store = await mix({
    routes: [{ namespaces: ["a"], backend: short }],
    otherwise: await cluster(),
  });
  await store.apply("json", manifest("ConfigMap", "abc", "a"));
  for (const name of ["abcd", "A"]) {
    const failure = await failureOf(store.apply("json", manifest("ConfigMap", name, "a")));
    expect(failure).toMatchObject({ code: "invalid_reference", field: "name" });
  }
});

test("parts that disagree on the scope of a kind are rejected", async () => {
  const backend = await memory("odd", { kinds: [{ kind: "ConfigMap", scope: "cluster" }] });
  const mixing = mix({ routes: [{ namespaces: ["a"], backend }], otherwise: await cluster() });
  await expect(mixing).rejects.toThrow("route the kind to a single part");
});

test("a face passes on what each part keeps in a restore", async () => {
  const shop = { kind: "Namespace", name: "shop" };
  const backend = await cluster({
    restore: async (_, options) => options?.onKept?.(shop, "it holds objects"),
    wouldKeep: async ({ removing }) => removing.map((ref) => ({ ref, reason: "it holds objects" })),
    validateRestore: async (snapshot) => [`${decodeSnapshot(snapshot).length} entries`],
  });
  const routes = [{ kinds: ["Namespace"], backend }];
  const mixed = await mix({ routes, otherwise: await memory("plain") });
  await using face = new Face(faces.kubernetes(), mixed).start();
  const removing = [shop, { kind: "ConfigMap", name: "one", namespace: "shop" }];
  expect(await face.wouldKeep?.({ removing, staying: [] })).toMatchObject([{ ref: shop }]);
  expect(await face.apiResources?.()).toMatchObject([{ kind: "Namespace" }]);
  const kept: unknown[] = [];
  await face.restore(await face.snapshot(), { onKept: (ref) => void kept.push(ref) });
  expect(kept).toEqual([shop]);
  await face.apply(
    "json",
    Buffer.from('{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"}}'),
  );
  expect(await face.validateRestore?.(await face.snapshot())).toEqual(["0 entries"]);
});

test("no part is restored if a later one would refuse", async () => {
  const first = await memory("first", { kinds: [{ kind: "Secret" }] });
  const refusal = new BackendError("conflict", "a Service is in the way", { outcome: "none" });
  const second = wrapBackend(await memory("second"), {
    validateRestore: () => Promise.reject(refusal),
  });
  await using mixed = await mix({
    routes: [{ kinds: ["Secret"], backend: first }],
    otherwise: second,
  });
  const empty = await mixed.snapshot();
  await mixed.apply(
    "json",
    Buffer.from('{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"}}'),
  );
  await expect(mixed.restore(empty)).rejects.toMatchObject({ code: "conflict", outcome: "none" });
  expect(first.resourceCount()).toBe(1);
});

const stayOpen = { close: async (): Promise<void> => {} };

test("misplaced resources move into a cluster, but never into another namespace", async () => {
  const managed = await cluster(stayOpen);
  const plain = wrapBackend(await memory("plain"), stayOpen);
  await plain.apply("json", manifest("ConfigMap", "one", "other"));
  const routes = [{ namespaces: ["other"], backend: managed }];
  await mix({ routes, otherwise: plain, misplaced: "move" });
  expect([managed.resourceCount(), plain.resourceCount()]).toEqual([1, 0]);

  const ref = { kind: "ConfigMap", name: "two", namespace: "other" };
  const payload = manifest("ConfigMap", "two");
  await plain.apply("native", encodeEnvelope({ ref, format: "json", payload }));
  const failure = await failureOf(mix({ routes, otherwise: plain, misplaced: "move" }));
  expect(failure).toMatchObject({ code: "conflict", ref });
  expect([managed.resourceCount(), plain.resourceCount()]).toEqual([1, 1]);
});

test("nothing is moved out of a part that keeps a resource without naming its ref", async () => {
  const managed = await cluster({ wouldKeep: async ({ removing }) => removing as never });
  await managed.apply("json", manifest("ConfigMap", "owner", "shop"));
  const routes = [{ namespaces: ["other"], backend: managed }];
  const moving = mix({ routes, otherwise: await memory("plain"), misplaced: "move" });
  await expect(moving).rejects.toThrow("an item has no ref");
  expect(managed.resourceCount()).toBe(1);
});

test.each([
  ["a Namespace", manifest("Namespace", "other")],
  ["an owner of other objects", manifest("ConfigMap", "owner", "shop")],
])("%s is not moved out of a cluster, and nothing else is", async (_, body) => {
  const managed = await cluster({
    wouldKeep: async ({ removing }) =>
      removing
        .filter(({ name }) => name === "owner")
        .map((ref) => ({ ref, reason: "it owns more" })),
  });
  await managed.apply("json", manifest("ConfigMap", "first", "shop"));
  const { ref } = await managed.apply("json", body);
  const routes = [{ namespaces: ["other"], backend: managed }];
  const failure = await failureOf(
    mix({ routes, otherwise: await memory("plain"), misplaced: "move" }),
  );
  expect(failure).toMatchObject({ code: "conflict", ref });
  expect(managed.resourceCount()).toBe(2);
});
