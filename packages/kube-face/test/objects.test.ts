/**
 * Writes are conditional on what the client saw, and the store keeps manifests as they were
 * applied.
 */

import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { createKubeApi } from "../src/index.ts";
import { at } from "../src/values/read.ts";
import { configMap, configMaps, definition, definitions, manifest, serve } from "./support.ts";

const deployment = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", labels: { app: "web" } },
  spec: {
    selector: { matchLabels: { app: "web" } },
    template: {
      metadata: { labels: { app: "web" } },
      spec: { containers: [{ name: "web", image: "nginx:1.27" }] },
    },
  },
};
const deployments = "/apis/apps/v1/namespaces/default/deployments";

test("an update with a stale resourceVersion is a conflict", async () => {
  const { send } = await serve();
  const { body: created } = await send("POST", configMaps, configMap("a", { n: "1" }));
  expect(await send("PUT", `${configMaps}/a`, { ...created, data: { n: "2" } })).toMatchObject({
    status: 200,
  });
  expect(await send("PUT", `${configMaps}/a`, { ...created, data: { n: "3" } })).toMatchObject({
    status: 409,
    body: { reason: "Conflict" },
  });
  expect((await send("GET", `${configMaps}/a`)).body["data"]).toEqual({ n: "2" });
});

test("a store that declares one kind and a wildcard serves all kinds", async () => {
  const kinds = [{ kind: "Job", scope: "namespaced" }, { kind: "*" }] as const;
  const { send } = await serve({}, await createInMemoryBackend({ capabilities: { kinds } }));
  await send("POST", configMaps, configMap("a"));
  expect((await send("GET", configMaps)).body["items"]).toHaveLength(1);
  const { body } = await send("GET", "/api/v1");
  expect(body["resources"]).toContainEqual(expect.objectContaining({ name: "configmaps" }));
});

test("concurrent patches through two servers are all kept", async () => {
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  const one = await serve({}, store);
  const two = await serve({}, store);
  await one.send("POST", configMaps, configMap("a"));
  const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
  const replies = await Promise.all(
    keys.map((key, index) =>
      (index % 2 === 0 ? one : two).send(
        "PATCH",
        `${configMaps}/a`,
        { data: { [key]: "set" } },
        "application/merge-patch+json",
      ),
    ),
  );
  expect(replies.map((reply) => reply.status)).toEqual(keys.map(() => 200));
  const { body } = await store.get({ kind: "ConfigMap", name: "a" }, "json");
  const stored = JSON.parse(new TextDecoder().decode(body));
  expect(Object.keys(stored.data).toSorted()).toEqual(keys.toSorted());
});

test("defaults are shown and not stored, even after a client sends them back", async () => {
  const { send, store } = await serve();
  const { body: created } = await send("POST", deployments, deployment);
  expect(created["spec"]).toMatchObject({
    replicas: 1,
    strategy: { type: "RollingUpdate" },
    template: {
      spec: { restartPolicy: "Always", containers: [{ imagePullPolicy: "IfNotPresent" }] },
    },
  });
  const changed = {
    ...created,
    metadata: { ...(created["metadata"] as object), labels: { a: "b" } },
  };
  const { body: replaced } = await send("PUT", `${deployments}/web`, changed);
  expect(at(replaced, "metadata", "generation")).toBe(1);
  const { body } = await store.get({ kind: "Deployment", name: "web" }, "json");
  const stored = JSON.parse(new TextDecoder().decode(body));
  expect(stored.spec).toEqual(deployment.spec);
  expect(stored.metadata.labels).toEqual({ a: "b" });
});

test("a derived default does not change when its source field does", async () => {
  const { send, store } = await serve();
  await send("POST", deployments, deployment);
  const image = { spec: { template: { spec: { containers: [{ name: "web", image: "nginx" }] } } } };
  const type = "application/strategic-merge-patch+json";
  await send("PATCH", `${deployments}/web`, image, type);
  const { body } = await store.get({ kind: "Deployment", name: "web" }, "json");
  expect(JSON.parse(new TextDecoder().decode(body)).spec.template.spec).toEqual({
    containers: [{ name: "web", image: "nginx", imagePullPolicy: "IfNotPresent" }],
  });
  for (const serviceAccountName of ["robot", "other"]) {
    const account = { spec: { template: { spec: { serviceAccountName } } } };
    const { body: shown } = await send("PATCH", `${deployments}/web`, account, type);
    expect(at(shown, "spec", "template", "spec", "serviceAccount")).toBe(serviceAccountName);
  }
});

test("changing a Job's parallelism keeps its default completions", async () => {
  const { send } = await serve();
  const jobs = "/apis/batch/v1/namespaces/default/jobs";
  const { template } = deployment.spec;
  const spec = { template: { ...template, spec: { ...template.spec, restartPolicy: "Never" } } };
  await send("POST", jobs, { apiVersion: "batch/v1", kind: "Job", metadata: { name: "a" }, spec });
  const change = { spec: { parallelism: 2 } };
  const { body } = await send("PATCH", `${jobs}/a`, change, "application/merge-patch+json");
  expect(body["spec"]).toMatchObject({ parallelism: 2, completions: 1 });
});

test("a write through autoscaling/v1 keeps the fields that only v2 has", async () => {
  const { send } = await serve();
  const resource = (name: string, averageUtilization: number): object => ({
    type: "Resource",
    resource: { name, target: { type: "Utilization", averageUtilization } },
  });
  const spec = {
    scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" },
    maxReplicas: 5,
    metrics: [resource("cpu", 70), resource("memory", 80)],
    behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
  };
  const path = (version: string): string =>
    `/apis/autoscaling/${version}/namespaces/default/horizontalpodautoscalers`;
  const metadata = { name: "web" };
  const object = { apiVersion: "autoscaling/v2", kind: "HorizontalPodAutoscaler", metadata, spec };
  expect((await send("POST", path("v2"), object)).status).toBe(201);
  for (const change of [{ maxReplicas: 6 }, { targetCPUUtilizationPercentage: 60 }]) {
    const type = "application/merge-patch+json";
    expect((await send("PATCH", `${path("v1")}/web`, { spec: change }, type)).status).toBe(200);
  }
  expect((await send("GET", `${path("v2")}/web`)).body["spec"]).toMatchObject({
    maxReplicas: 6,
    metrics: [resource("cpu", 60), resource("memory", 80)],
    behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
  });
});

test("64-bit integers survive a patch", async () => {
  const { send, store } = await serve();
  await send("POST", definitions, definition("Recipe"));
  const recipe = `{"apiVersion":"example.com/v1","kind":"Recipe","metadata":{"name":"a","namespace":"default"},"spec":{"n":9223372036854775807}}`;
  await store.apply("json", new TextEncoder().encode(recipe));
  const path = "/apis/example.com/v1/namespaces/default/recipes/a";
  const change = { metadata: { labels: { a: "b" } } };
  expect(await send("PATCH", path, change, "application/merge-patch+json")).toMatchObject({
    status: 200,
  });
  const { body } = await store.get(
    { kind: "Recipe.example.com", name: "a", namespace: "default" },
    "json",
  );
  expect(new TextDecoder().decode(body)).toContain("9223372036854775807");
});

test("an object stored without a namespace appears in default", async () => {
  const store = await createInMemoryBackend();
  const { send } = await serve({}, store);
  await store.apply("json", manifest(configMap("a")));
  expect(await send("GET", `${configMaps}/a`)).toMatchObject({
    status: 200,
    body: { metadata: { namespace: "default" } },
  });
  await send("PATCH", `${configMaps}/a`, { data: { n: "1" } }, "application/merge-patch+json");
  expect(store.resourceCount()).toBe(1);
  await send("DELETE", `${configMaps}/a`);
  expect(store.resourceCount()).toBe(0);
});

test("a terminating object is removed with its last finalizer", async () => {
  const { send, store } = await serve();
  const held = { ...configMap("a"), metadata: { name: "a", finalizers: ["example.com/hold"] } };
  await send("POST", configMaps, held);
  await send("DELETE", `${configMaps}/a`);
  const { body } = await send("GET", `${configMaps}/a`);
  expect(at(body, "metadata", "deletionTimestamp")).toMatch(/Z$/);
  const change = { metadata: { finalizers: null } };
  await send("PATCH", `${configMaps}/a`, change, "application/merge-patch+json");
  expect(store.resourceCount()).toBe(0);
});

test("a write can neither set nor clear deletionTimestamp", async () => {
  const { send } = await serve();
  const merge = "application/merge-patch+json";
  await send("POST", configMaps, configMap("a"));
  const change = { metadata: { deletionTimestamp: "2026-01-02T03:04:05Z" } };
  await send("PATCH", `${configMaps}/a`, change, merge);
  const { body: kept } = await send("GET", `${configMaps}/a`);
  expect(kept).toMatchObject({ metadata: { name: "a" } });
  expect(at(kept, "metadata", "deletionTimestamp")).toBeUndefined();

  const held = { ...configMap("b"), metadata: { name: "b", finalizers: ["example.com/hold"] } };
  await send("POST", configMaps, held);
  await send("DELETE", `${configMaps}/b`);
  const { body } = await send("PUT", `${configMaps}/b`, held);
  expect(at(body, "metadata", "deletionTimestamp")).toMatch(/Z$/);
});

test("a status update does not change a Deployment's spec or labels", async () => {
  const { send } = await serve();
  await send("POST", deployments, deployment);
  const change = {
    metadata: { labels: { app: "api" } },
    spec: { replicas: 9 },
    status: { replicas: 1 },
  };
  const type = "application/merge-patch+json";
  const { body } = await send("PATCH", `${deployments}/web/status`, change, type);
  expect(body).toMatchObject({
    metadata: { labels: { app: "web" } },
    spec: { replicas: 1 },
    status: { replicas: 1 },
  });
});

test("a delete precondition is checked against a concurrent write", async () => {
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  const racing = wrapBackend(store, {
    delete: async (...args) => {
      await store.apply("json", manifest(configMap("a", { n: "2" })));
      return store.delete(...args);
    },
  });
  const { send } = await serve({}, racing);
  const { body } = await send("POST", configMaps, configMap("a", { n: "1" }));
  const resourceVersion = at(body, "metadata", "resourceVersion");
  const options = { preconditions: { resourceVersion } };
  expect((await send("DELETE", `${configMaps}/a`, options)).status).toBe(409);
  expect((await send("GET", `${configMaps}/a`)).body["data"]).toEqual({ n: "2" });
});

test("collections are deleted in one namespace only, and not in a dry run", async () => {
  const { send, store } = await serve();
  await send("POST", configMaps, configMap("a"));
  await send("POST", "/api/v1/namespaces/shop/configmaps", configMap("a"));
  expect((await send("DELETE", "/api/v1/configmaps")).status).toBe(405);
  expect((await send("DELETE", "/api/v1/namespaces")).status).toBe(405);
  expect((await send("DELETE", configMaps, { dryRun: ["All"] })).status).toBe(200);
  expect(store.resourceCount()).toBe(2);
  expect((await send("DELETE", configMaps)).status).toBe(200);
  expect((await send("GET", "/api/v1/configmaps")).body["items"]).toHaveLength(1);
});

test("a path without a namespace, or with a subresource, cannot create or delete an object", async () => {
  const { send, store } = await serve();
  expect((await send("POST", "/api/v1/configmaps", configMap("a"))).status).toBe(405);
  const apply = "application/apply-patch+yaml";
  const query = "?fieldManager=test";
  expect((await send("PATCH", `/api/v1/configmaps/a${query}`, configMap("a"), apply)).status).toBe(
    405,
  );
  const status = await send("PATCH", `${deployments}/web/status${query}`, deployment, apply);
  expect(status.status).toBe(404);
  expect(store.resourceCount()).toBe(0);
  await send("POST", deployments, deployment);
  expect((await send("DELETE", `${deployments}/web/status`)).status).toBe(405);
  expect(store.resourceCount()).toBe(1);
});

test("an orphaning delete removes owner references and keeps the dependents", async () => {
  const { send } = await serve();
  const { body: owner } = await send("POST", configMaps, configMap("owner"));
  const uid = at(owner, "metadata", "uid");
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "owner", uid }];
  await send("POST", configMaps, {
    ...configMap("owned"),
    metadata: { name: "owned", ownerReferences },
  });
  await send("DELETE", `${configMaps}/owner`, { propagationPolicy: "Orphan" });
  const { body } = await send("GET", `${configMaps}/owned`);
  expect(at(body, "metadata", "ownerReferences")).toBeUndefined();
});

test("createKubeApi serves requests without a port", async () => {
  await using store = await createInMemoryBackend();
  await using api = await createKubeApi(store);
  const body = JSON.stringify(configMap("a"));
  const headers = { "content-type": "application/json" };
  expect((await api.fetch(configMaps, { method: "POST", headers, body })).status).toBe(201);
  const response = await api.fetch(`${configMaps}/a`);
  expect(await response.json()).toMatchObject({ kind: "ConfigMap", metadata: { name: "a" } });
});

test("adding a label keeps the stored notation of quantities and empty values", async () => {
  const { send, store } = await serve();
  const containers = [
    { name: "web", image: "nginx", args: [], resources: { limits: { cpu: 0.5 } } },
  ];
  const spec = {
    ...deployment.spec,
    template: { ...deployment.spec.template, spec: { containers } },
  };
  await send("POST", deployments, { ...deployment, spec });
  const change = { metadata: { labels: { a: "b" } } };
  const { body: shown } = await send(
    "PATCH",
    `${deployments}/web`,
    change,
    "application/merge-patch+json",
  );
  expect(at(shown, "metadata", "generation")).toBe(1);
  const { body } = await store.get({ kind: "Deployment", name: "web" }, "json");
  expect(JSON.parse(new TextDecoder().decode(body)).spec).toEqual(spec);
});

test("a Scale with a stale resourceVersion is a conflict", async () => {
  const { send } = await serve();
  await send("POST", deployments, deployment);
  const scale = `${deployments}/web/scale`;
  const { body } = await send("GET", scale);
  expect((await send("PUT", scale, { ...body, spec: { replicas: 2 } })).status).toBe(200);
  expect((await send("PUT", scale, { ...body, spec: { replicas: 3 } })).status).toBe(409);
});

test("a forced apply takes a field away from its previous manager", async () => {
  const { send } = await serve();
  const apply = (manager: string, n: string) =>
    send(
      "PATCH",
      `${configMaps}/a?fieldManager=${manager}`,
      configMap("a", { n }),
      "application/apply-patch+yaml",
    );
  await apply("one", "1");
  await apply("two&force=true", "2");
  expect((await apply("two", "3")).status).toBe(200);
  expect((await apply("one", "1")).status).toBe(409);
});

test("preconditions that are declared only for the kind are used", async () => {
  await using store = await createInMemoryBackend();
  const kinds = [{ kind: "*", preconditions: store.capabilities.preconditions }];
  const declaring = wrapBackend(store, {
    capabilities: {
      ...store.capabilities,
      preconditions: [],
      kinds,
    },
  });
  const racing = wrapBackend(declaring, {
    apply: async (format, body, options) => {
      await store.apply(format, body);
      return store.apply(format, body, options);
    },
  });
  const { send } = await serve({}, racing);
  expect((await send("POST", configMaps, configMap("a"))).status).toBe(409);
});

test("a Service that is replaced without its address keeps it", async () => {
  const { send } = await serve();
  const services = "/api/v1/namespaces/default/services";
  const metadata = { name: "a" };
  const ports = [{ port: 80 }];
  await send("POST", services, { metadata, spec: { ports, clusterIP: "10.96.0.9" } });
  const { body } = await send("PUT", `${services}/a`, { metadata, spec: { ports } });
  expect(at(body, "spec", "clusterIP")).toBe("10.96.0.9");
});
