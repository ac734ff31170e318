/**
 * In front of a real cluster, this server simulates nothing: it shows the cluster's view and passes
 * writes on.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { createKubeBackend } from "@engenho/backend-kube";
import type { StoreBackend } from "@engenho/sdk";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createKubeFace, type KubeFace } from "../../src/index.ts";
import { at, listAt, objectAt, textAt } from "../../src/values/read.ts";
import { configMaps, definition, definitions, manifest, mergePatch, watch } from "../support.ts";
import { Client, deployment, deployments, services, uniqueName } from "./client.ts";
import { managedOptionTests } from "./managed-options.ts";

const managers = { "engenho.dev/managers": expect.any(String) };

/** @param cluster Another user of the cluster. */
export function managedTests(kubeconfig: string, cluster: Client): void {
  let store: StoreBackend;
  let face: KubeFace;
  let client: Client;
  beforeAll(async () => {
    store = await createKubeBackend({ kubeconfig, timeoutMs: 60_000 });
    face = await createKubeFace(store);
    client = new Client(face);
  });
  afterAll(async () => {
    await face.close();
    await store.close();
  });

  test("a Service has the cluster's uid, address and node port", async () => {
    const name = uniqueName("web");
    const spec = { type: "NodePort", ports: [{ port: 80 }] };
    const created = await client.ok("POST", services, { metadata: { name }, spec });
    const actual = await cluster.ok("GET", `${services}/${name}`);
    expect(created["spec"]).toEqual(actual["spec"]);
    expect(at(created, "metadata", "uid")).toBe(at(actual, "metadata", "uid"));
    expect(JSON.stringify(omitOwners(created))).not.toContain("engenho.dev");
    // No made-up `kubernetes` Service is listed.
    expect((await client.ok("GET", services))["items"]).toMatchObject([{ spec: actual["spec"] }]);
  });

  test("an applied manifest is stored as written, and removes fields after another user's edit", async () => {
    const name = uniqueName("web");
    const path = `${deployments}/${name}`;
    await client.apply(path, "a", deployment(name, {}, { env: [{ name: "DEBUG", value: "on" }] }));
    await cluster.ok("PATCH", `${path}/scale`, { spec: { replicas: 3 } }, mergePatch);
    expect((await client.apply(path, "a", deployment(name))).status).toBe(200);
    const actual = await cluster.ok("GET", path);
    expect(at(actual, "spec", "replicas")).toBe(3);
    expect(listAt(actual, "spec", "template", "spec", "containers")[0]).not.toHaveProperty("env");
    const { body } = await store.get({ kind: "Deployment", name, namespace: "default" }, "json");
    expect(JSON.parse(new TextDecoder().decode(body))).toEqual({
      ...deployment(name),
      metadata: { name, namespace: "default", annotations: managers },
    });
  });

  test("a patch stores the change without the cluster's defaults", async () => {
    const name = uniqueName("web");
    await client.ok("POST", deployments, deployment(name));
    await client.patch(`${deployments}/${name}`, { spec: { minReadySeconds: 5 } });
    await client.patch(`${deployments}/${name}/scale`, { spec: { replicas: 4 } });
    const { body } = await store.get({ kind: "Deployment", name, namespace: "default" }, "json");
    expect(JSON.parse(new TextDecoder().decode(body))).toEqual({
      ...deployment(name, { minReadySeconds: 5, replicas: 4 }),
      metadata: { name, namespace: "default", annotations: managers },
    });
  });

  test("a watch sees a status that the cluster writes", async () => {
    const name = uniqueName("web");
    await client.ok("POST", deployments, deployment(name));
    const next = await watch(face, `${deployments}?watch=true&fieldSelector=metadata.name=${name}`);
    expect((await next()).type).toBe("ADDED");
    const patch = { status: { replicas: 1 } };
    await cluster.ok("PATCH", `${deployments}/${name}/status`, patch, mergePatch);
    expect(await next()).toMatchObject({ type: "MODIFIED", object: patch });
    expect((await client.patch(`${deployments}/${name}/status`, patch)).status).toBe(405);
  });

  test("a delete reaches the cluster, and the object is terminating until its finalizer is removed", async () => {
    const name = uniqueName("held");
    const path = `${configMaps}/${name}`;
    await client.ok("POST", configMaps, { metadata: { name, finalizers: ["example.com/hold"] } });
    const deleted = await client.ok("DELETE", path);
    const deletionTimestamp = textAt(
      await cluster.ok("GET", path),
      "metadata",
      "deletionTimestamp",
    );
    expect(deletionTimestamp).toBeDefined();
    expect(deleted["metadata"]).toMatchObject({ deletionTimestamp });
    expect((await client.ok("DELETE", path))["metadata"]).toMatchObject({ deletionTimestamp });
    await cluster.patch(path, { metadata: { finalizers: null } });
    const status = async (): Promise<number> => (await client.send("GET", path)).status;
    await expect.poll(status, { timeout: 60_000 }).toBe(404);
  });

  test("a kind that another user defined is served", async () => {
    const path = await cluster.define("Foreign");
    const discovered = async () =>
      (await client.send("GET", "/apis/example.com/v1")).body["resources"];
    await expect
      .poll(discovered, { timeout: 60_000 })
      .toContainEqual(expect.objectContaining({ kind: "Foreign" }));
    const object = { apiVersion: "example.com/v1", kind: "Foreign", metadata: { name: "a" } };
    expect((await client.apply(`${path}/a`, "a", object)).status).toBe(201);
    expect((await cluster.send("GET", `${path}/a`)).status).toBe(200);
  });

  test("nothing is deleted when a definition leaves the store or a namespace terminates", async () => {
    const namespace = uniqueName("space");
    await client.ok("POST", "/api/v1/namespaces", { metadata: { name: namespace } });
    await client.ok("POST", definitions, definition("Kept"));
    const metadata = { name: "a", namespace };
    await store.apply("json", manifest({ apiVersion: "example.com/v1", kind: "Kept", metadata }));
    const path = `${definitions}/kepts.example.com`;
    await cluster.patch(path, { metadata: { labels: null } });
    const status = async (): Promise<number> => (await client.send("GET", path)).status;
    await expect.poll(status, { timeout: 60_000 }).toBe(404);
    // No namespace controller runs in this cluster, so only this server could empty the namespace.
    const terminating = await client.ok("DELETE", `/api/v1/namespaces/${namespace}`);
    expect(terminating["status"]).toMatchObject({ phase: "Terminating" });
    // The cleaner would run after 1.5 s.
    await sleep(4_000);
    const object = `/apis/example.com/v1/namespaces/${namespace}/kepts/a`;
    expect((await cluster.send("GET", object)).status).toBe(200);
  });

  test("a large definition is accepted, although it would exceed 1 MiB with indentation", async () => {
    const fields = Array.from({ length: 7_000 }, (_, index) => [`f${index}`, { type: "string" }]);
    let schema: object = { type: "object", properties: Object.fromEntries(fields) };
    for (let level = 0; level < 12; level++) schema = { type: "object", properties: { a: schema } };
    const large = definition("Large", schema);
    expect(JSON.stringify(large, null, 2).length).toBeGreaterThan(1024 * 1024);
    expect((await client.apply(`${definitions}/larges.example.com`, "a", large)).status).toBe(201);
  });

  describe("request options", () => {
    managedOptionTests(() => ({ store, face, client }), cluster);
  });
}

/** `managedFields` name the store's labels and annotations, but hold none of their values. */
function omitOwners(object: Parameters<typeof objectAt>[0]): object {
  return { ...objectAt(object, "metadata"), managedFields: undefined };
}
