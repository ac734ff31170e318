/** Objects are written over exactly what a client has seen, and kept as they were applied. */

import { createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { createKubeApi } from "../src/index.ts";
import { at } from "../src/values/read.ts";
import {
  configMap,
  configMaps,
  definition,
  definitions,
  manifest,
  serve,
  withMethod,
} from "./support.ts";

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

test("a write over an old version is a conflict", async () => {
  const { ask } = await serve();
  const { body: created } = await ask("POST", configMaps, configMap("a", { n: "1" }));
  expect(await ask("PUT", `${configMaps}/a`, { ...created, data: { n: "2" } })).toMatchObject({
    status: 200,
  });
  expect(await ask("PUT", `${configMaps}/a`, { ...created, data: { n: "3" } })).toMatchObject({
    status: 409,
    body: { reason: "Conflict" },
  });
  expect((await ask("GET", `${configMaps}/a`)).body["data"]).toEqual({ n: "2" });
});

test("a store that claims one kind by itself has the others too", async () => {
  const kinds = [{ kind: "Job", scope: "namespaced" }, { kind: "*" }] as const;
  const { ask } = await serve({}, await createInMemoryBackend({ capabilities: { kinds } }));
  await ask("POST", configMaps, configMap("a"));
  expect((await ask("GET", configMaps)).body["items"]).toHaveLength(1);
  const { body } = await ask("GET", "/api/v1");
  expect(body["resources"]).toContainEqual(expect.objectContaining({ name: "configmaps" }));
});

test("of patches at once through two faces none is lost", async () => {
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  const [one, two] = [await serve({}, store), await serve({}, store)];
  await one.ask("POST", configMaps, configMap("a"));
  const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
  const replies = await Promise.all(
    keys.map((key, index) =>
      (index % 2 === 0 ? one : two).ask(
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

test("defaults are shown and not stored, also after a client has sent them back", async () => {
  const { ask, store } = await serve();
  const { body: created } = await ask("POST", deployments, deployment);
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
  const { body: replaced } = await ask("PUT", `${deployments}/web`, changed);
  expect(at(replaced, "metadata", "generation")).toBe(1);
  const { body } = await store.get({ kind: "Deployment", name: "web" }, "json");
  const stored = JSON.parse(new TextDecoder().decode(body));
  expect(stored.spec).toEqual(deployment.spec);
  expect(stored.metadata.labels).toEqual({ a: "b" });
});

test("a default that follows from a changed field stays as the client has seen it", async () => {
  const { ask, store } = await serve();
  await ask("POST", deployments, deployment);
  const image = { spec: { template: { spec: { containers: [{ name: "web", image: "nginx" }] } } } };
  const type = "application/strategic-merge-patch+json";
  await ask("PATCH", `${deployments}/web`, image, type);
  const { body } = await store.get({ kind: "Deployment", name: "web" }, "json");
  expect(JSON.parse(new TextDecoder().decode(body)).spec.template.spec).toEqual({
    containers: [{ name: "web", image: "nginx", imagePullPolicy: "IfNotPresent" }],
  });
  for (const serviceAccountName of ["robot", "other"]) {
    const account = { spec: { template: { spec: { serviceAccountName } } } };
    const { body: shown } = await ask("PATCH", `${deployments}/web`, account, type);
    expect(at(shown, "spec", "template", "spec", "serviceAccount")).toBe(serviceAccountName);
  }
});

test("a Job has as many completions as before when more of its Pods run at once", async () => {
  const { ask } = await serve();
  const jobs = "/apis/batch/v1/namespaces/default/jobs";
  const { template } = deployment.spec;
  const spec = { template: { ...template, spec: { ...template.spec, restartPolicy: "Never" } } };
  await ask("POST", jobs, { apiVersion: "batch/v1", kind: "Job", metadata: { name: "a" }, spec });
  const change = { spec: { parallelism: 2 } };
  const { body } = await ask("PATCH", `${jobs}/a`, change, "application/merge-patch+json");
  expect(body["spec"]).toMatchObject({ parallelism: 2, completions: 1 });
});

test("a write through autoscaling/v1 keeps what only v2 can say", async () => {
  const { ask } = await serve();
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
  expect((await ask("POST", path("v2"), object)).status).toBe(201);
  for (const change of [{ maxReplicas: 6 }, { targetCPUUtilizationPercentage: 60 }]) {
    const type = "application/merge-patch+json";
    expect((await ask("PATCH", `${path("v1")}/web`, { spec: change }, type)).status).toBe(200);
  }
  expect((await ask("GET", `${path("v2")}/web`)).body["spec"]).toMatchObject({
    maxReplicas: 6,
    metrics: [resource("cpu", 60), resource("memory", 80)],
    behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
  });
});

test("numbers of 64 bits stay as they are", async () => {
  const { ask, store } = await serve();
  await ask("POST", definitions, definition("Recipe"));
  const recipe = `{"apiVersion":"example.com/v1","kind":"Recipe","metadata":{"name":"a","namespace":"default"},"spec":{"n":9223372036854775807}}`;
  await store.apply("json", new TextEncoder().encode(recipe));
  const path = "/apis/example.com/v1/namespaces/default/recipes/a";
  const change = { metadata: { labels: { a: "b" } } };
  expect(await ask("PATCH", path, change, "application/merge-patch+json")).toMatchObject({
    status: 200,
  });
  const { body } = await store.get(
    { kind: "Recipe.example.com", name: "a", namespace: "default" },
    "json",
  );
  expect(new TextDecoder().decode(body)).toContain("9223372036854775807");
});

test("what names no namespace is in default, also in a store without a default", async () => {
  const store = await createInMemoryBackend();
  const { ask } = await serve({}, store);
  await store.apply("json", manifest(configMap("a")));
  expect(await ask("GET", `${configMaps}/a`)).toMatchObject({
    status: 200,
    body: { metadata: { namespace: "default" } },
  });
  await ask("PATCH", `${configMaps}/a`, { data: { n: "1" } }, "application/merge-patch+json");
  expect(store.resourceCount()).toBe(1);
  await ask("DELETE", `${configMaps}/a`);
  expect(store.resourceCount()).toBe(0);
});

test("an object with a finalizer goes when that is taken out", async () => {
  const { ask, store } = await serve();
  const held = { ...configMap("a"), metadata: { name: "a", finalizers: ["example.com/hold"] } };
  await ask("POST", configMaps, held);
  await ask("DELETE", `${configMaps}/a`);
  const { body } = await ask("GET", `${configMaps}/a`);
  expect(at(body, "metadata", "deletionTimestamp")).toMatch(/Z$/);
  const change = { metadata: { finalizers: null } };
  await ask("PATCH", `${configMaps}/a`, change, "application/merge-patch+json");
  expect(store.resourceCount()).toBe(0);
});

test("only a deletion begins a deletion, and no write takes it back", async () => {
  const { ask } = await serve();
  const merge = "application/merge-patch+json";
  await ask("POST", configMaps, configMap("a"));
  const change = { metadata: { deletionTimestamp: "2026-01-02T03:04:05Z" } };
  await ask("PATCH", `${configMaps}/a`, change, merge);
  const { body: kept } = await ask("GET", `${configMaps}/a`);
  expect(kept).toMatchObject({ metadata: { name: "a" } });
  expect(at(kept, "metadata", "deletionTimestamp")).toBeUndefined();

  const held = { ...configMap("b"), metadata: { name: "b", finalizers: ["example.com/hold"] } };
  await ask("POST", configMaps, held);
  await ask("DELETE", `${configMaps}/b`);
  const { body } = await ask("PUT", `${configMaps}/b`, held);
  expect(at(body, "metadata", "deletionTimestamp")).toMatch(/Z$/);
});

test("a write of the status changes the status and nothing else", async () => {
  const { ask } = await serve();
  await ask("POST", deployments, deployment);
  const change = {
    metadata: { labels: { app: "api" } },
    spec: { replicas: 9 },
    status: { replicas: 1 },
  };
  const type = "application/merge-patch+json";
  const { body } = await ask("PATCH", `${deployments}/web/status`, change, type);
  expect(body).toMatchObject({
    metadata: { labels: { app: "web" } },
    spec: { replicas: 1 },
    status: { replicas: 1 },
  });
});

test("a deletion's precondition holds when another write is faster", async () => {
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  const racing = withMethod(store, "delete", async (...args) => {
    await store.apply("json", manifest(configMap("a", { n: "2" })));
    return store.delete(...args);
  });
  const { ask } = await serve({}, racing);
  const { body } = await ask("POST", configMaps, configMap("a", { n: "1" }));
  const resourceVersion = at(body, "metadata", "resourceVersion");
  const options = { preconditions: { resourceVersion } };
  expect((await ask("DELETE", `${configMaps}/a`, options)).status).toBe(409);
  expect((await ask("GET", `${configMaps}/a`)).body["data"]).toEqual({ n: "2" });
});

test("collections are deleted in one namespace only, and not in a dry run", async () => {
  const { ask, store } = await serve();
  await ask("POST", configMaps, configMap("a"));
  await ask("POST", "/api/v1/namespaces/shop/configmaps", configMap("a"));
  expect((await ask("DELETE", "/api/v1/configmaps")).status).toBe(405);
  expect((await ask("DELETE", "/api/v1/namespaces")).status).toBe(405);
  expect((await ask("DELETE", configMaps, { dryRun: ["All"] })).status).toBe(200);
  expect(store.resourceCount()).toBe(2);
  expect((await ask("DELETE", configMaps)).status).toBe(200);
  expect((await ask("GET", "/api/v1/configmaps")).body["items"]).toHaveLength(1);
});

test("a path without a namespace, or with a part, writes no whole object", async () => {
  const { ask, store } = await serve();
  expect((await ask("POST", "/api/v1/configmaps", configMap("a"))).status).toBe(405);
  const apply = "application/apply-patch+yaml";
  const query = "?fieldManager=test";
  expect((await ask("PATCH", `/api/v1/configmaps/a${query}`, configMap("a"), apply)).status).toBe(
    405,
  );
  const status = await ask("PATCH", `${deployments}/web/status${query}`, deployment, apply);
  expect(status.status).toBe(404);
  expect(store.resourceCount()).toBe(0);
  await ask("POST", deployments, deployment);
  expect((await ask("DELETE", `${deployments}/web/status`)).status).toBe(405);
  expect(store.resourceCount()).toBe(1);
});

test("orphans lose their owner and stay", async () => {
  const { ask } = await serve();
  const { body: owner } = await ask("POST", configMaps, configMap("owner"));
  const uid = at(owner, "metadata", "uid");
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "owner", uid }];
  await ask("POST", configMaps, {
    ...configMap("owned"),
    metadata: { name: "owned", ownerReferences },
  });
  await ask("DELETE", `${configMaps}/owner`, { propagationPolicy: "Orphan" });
  const { body } = await ask("GET", `${configMaps}/owned`);
  expect(at(body, "metadata", "ownerReferences")).toBeUndefined();
});

test("a program asks the API of its store without a port", async () => {
  await using store = await createInMemoryBackend();
  await using api = await createKubeApi(store);
  const body = JSON.stringify(configMap("a"));
  const headers = { "content-type": "application/json" };
  expect((await api.fetch(configMaps, { method: "POST", headers, body })).status).toBe(201);
  const response = await api.fetch(`${configMaps}/a`);
  expect(await response.json()).toMatchObject({ kind: "ConfigMap", metadata: { name: "a" } });
});

test("a label leaves quantities and empty values as they were applied", async () => {
  const { ask, store } = await serve();
  const containers = [
    { name: "web", image: "nginx", args: [], resources: { limits: { cpu: 0.5 } } },
  ];
  const spec = {
    ...deployment.spec,
    template: { ...deployment.spec.template, spec: { containers } },
  };
  await ask("POST", deployments, { ...deployment, spec });
  const change = { metadata: { labels: { a: "b" } } };
  const { body: shown } = await ask(
    "PATCH",
    `${deployments}/web`,
    change,
    "application/merge-patch+json",
  );
  expect(at(shown, "metadata", "generation")).toBe(1);
  const { body } = await store.get({ kind: "Deployment", name: "web" }, "json");
  expect(JSON.parse(new TextDecoder().decode(body)).spec).toEqual(spec);
});

test("a scale from before a change is a conflict", async () => {
  const { ask } = await serve();
  await ask("POST", deployments, deployment);
  const scale = `${deployments}/web/scale`;
  const { body } = await ask("GET", scale);
  expect((await ask("PUT", scale, { ...body, spec: { replicas: 2 } })).status).toBe(200);
  expect((await ask("PUT", scale, { ...body, spec: { replicas: 3 } })).status).toBe(409);
});

test("a field that was taken by force is no longer its first manager's", async () => {
  const { ask } = await serve();
  const apply = (manager: string, n: string) =>
    ask(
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

test("preconditions are used where only the kind claims them", async () => {
  await using store = await createInMemoryBackend();
  const kinds = [{ kind: "*", preconditions: store.capabilities.preconditions }];
  const claiming = withMethod(store, "capabilities", {
    ...store.capabilities,
    preconditions: [],
    kinds,
  });
  const racing = withMethod(claiming, "apply", async (format, body, options) => {
    await store.apply(format, body);
    return store.apply(format, body, options);
  });
  const { ask } = await serve({}, racing);
  expect((await ask("POST", configMaps, configMap("a"))).status).toBe(409);
});

test("a Service that is replaced without its address keeps it", async () => {
  const { ask } = await serve();
  const services = "/api/v1/namespaces/default/services";
  const [metadata, ports] = [{ name: "a" }, [{ port: 80 }]];
  await ask("POST", services, { metadata, spec: { ports, clusterIP: "10.96.0.9" } });
  const { body } = await ask("PUT", `${services}/a`, { metadata, spec: { ports } });
  expect(at(body, "spec", "clusterIP")).toBe("10.96.0.9");
});
