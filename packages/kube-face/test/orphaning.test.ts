/** The order of a delete that keeps an object's dependents. */

import { expect, onTestFinished, test, vi } from "vitest";
import { KindCache } from "../src/cache/kind-cache.ts";
import { textAt } from "../src/values/read.ts";
import { podSpec } from "./parity/client.ts";
import { configMaps, manifest, mergePatch, serve, watch } from "./support.ts";

function dependentOf(uid: string | undefined): object {
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "owner", uid }];
  return { metadata: { name: "dependent", ownerReferences } };
}

test("the owner is marked before it loses a dependent, so that no controller adopts that again", async () => {
  const { send, face } = await serve();
  const { body } = await send("POST", configMaps, { metadata: { name: "owner" } });
  const added = await send("POST", configMaps, dependentOf(textAt(body, "metadata", "uid")));
  const version = textAt(added.body, "metadata", "resourceVersion");
  const next = await watch(face, `${configMaps}?watch=true&resourceVersion=${version}`);
  await send("DELETE", `${configMaps}/owner?propagationPolicy=Orphan`);
  const marked = { name: "owner", finalizers: ["orphan"], deletionTimestamp: expect.any(String) };
  expect([await next(), await next(), await next()]).toMatchObject([
    { type: "MODIFIED", object: { metadata: marked } },
    { type: "MODIFIED", object: { metadata: { name: "dependent" } } },
    { type: "DELETED", object: { metadata: { name: "owner" } } },
  ]);
});

test("any delete finishes one that was interrupted", async () => {
  const { send, store } = await serve();
  const marks = { finalizers: ["orphan"], deletionTimestamp: "2026-01-01T00:00:00Z" };
  const metadata = { name: "owner", namespace: "default", uid: "u", ...marks };
  await store.apply("json", manifest({ apiVersion: "v1", kind: "ConfigMap", metadata }));
  await send("POST", configMaps, dependentOf("u"));
  await send("DELETE", `${configMaps}/owner?propagationPolicy=Background`);
  expect((await send("GET", `${configMaps}/owner`)).status).toBe(404);
  const { body } = await send("GET", `${configMaps}/dependent`);
  expect(body).toHaveProperty("metadata.name");
  expect(body).not.toHaveProperty("metadata.ownerReferences");
});

test("the server finishes an interrupted delete, which would keep its Namespace for ever", async () => {
  const { send, store } = await serve();
  await send("POST", "/api/v1/namespaces", { metadata: { name: "shop" } });
  const marks = { finalizers: ["orphan"], deletionTimestamp: "2026-01-01T00:00:00Z" };
  for (const namespace of ["default", "shop"]) {
    const metadata = { name: "owner", namespace, uid: namespace, ...marks };
    await store.apply("json", manifest({ apiVersion: "v1", kind: "ConfigMap", metadata }));
  }
  await send("POST", configMaps, dependentOf("default"));
  await send("DELETE", "/api/v1/namespaces/shop");
  for (const path of [`${configMaps}/owner`, "/api/v1/namespaces/shop"])
    await expect.poll(async () => (await send("GET", path)).status, { timeout: 20_000 }).toBe(404);
  const { body } = await send("GET", `${configMaps}/dependent`);
  expect(body).toHaveProperty("metadata.name");
  expect(body).not.toHaveProperty("metadata.ownerReferences");
});

test("only the first owner's delete scans the store, and later ones see the current references", async () => {
  const { send } = await serve();
  const jobs = "/apis/batch/v1/namespaces/default/jobs";
  const spec = { template: { spec: { ...podSpec(), restartPolicy: "Never" } } };
  const uids: (string | undefined)[] = [];
  for (const name of ["a", "b", "c"]) {
    const { body } = await send("POST", jobs, { metadata: { name }, spec });
    uids.push(textAt(body, "metadata", "uid"));
  }
  await send("POST", configMaps, dependentOf("other"));
  await send("DELETE", `${jobs}/a`);
  await send("PATCH", `${configMaps}/dependent`, dependentOf(uids[2]), mergePatch);
  const scan = vi.spyOn(KindCache.prototype, "values");
  onTestFinished(() => scan.mockRestore());
  expect((await send("DELETE", jobs)).status).toBe(200);
  expect(scan.mock.contexts.filter((cache) => (cache as KindCache).size > 0)).toHaveLength(0);
  const { body } = await send("GET", `${configMaps}/dependent`);
  expect(body).toHaveProperty("metadata.name");
  expect(body).not.toHaveProperty("metadata.ownerReferences");
});
