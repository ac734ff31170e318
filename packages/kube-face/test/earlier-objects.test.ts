/** Objects that earlier releases stored, under weaker checks and with fewer defaults. */

import { createInMemoryBackend } from "@engenho/sdk";
import { expect, onTestFinished, test } from "vitest";
import { type Json, type JsonObject, withMetadata } from "../src/values/json.ts";
import { at, listAt, objectAt } from "../src/values/read.ts";
import { deployment, podSpec } from "./parity/client.ts";
import { applyPatch, definition, definitions, manifest, mergePatch, serve } from "./support.ts";

const templateGeneration = "deprecated.daemonset.template.generation";

/** Serves a store that has the object, with these fields applied by each of the managers. */
async function serveStored(
  object: object,
  collection: string,
  { managers = [], fieldsV1 = {} }: { managers?: readonly string[]; fieldsV1?: JsonObject } = {},
) {
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  onTestFinished(() => store.close());
  const { apiVersion, metadata } = object as JsonObject;
  const managedFields = managers.map((manager) => ({
    manager,
    operation: "Apply",
    apiVersion,
    fieldsV1,
  }));
  await store.apply("json", manifest(withMetadata(object as JsonObject, { managedFields })));
  const { send } = await serve({}, store);
  const path = `${collection}/${at(metadata, "name") as string}`;
  return {
    send: (method: string, body?: object) => send(method, path, body),
    read: async () => (await send("GET", path)).body,
    patch: (body: object) => send("PATCH", path, body, mergePatch),
    apply: (body: object, manager = "a") =>
      send("PATCH", `${path}?fieldManager=${manager}&fieldValidation=Strict`, body, applyPatch),
  };
}

const apps = "/apis/apps/v1/namespaces/default";
const limits = (maxSurge: Json, maxUnavailable: Json) => ({
  strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
});

test("an object with invalid values can be applied again, and repaired one value at a time", async () => {
  const object = deployment("a", limits(0.25, 0.5));
  const { read, patch, apply } = await serveStored(object, `${apps}/deployments`);
  expect((await read())["spec"]).toMatchObject(limits(0.25, 0.5));
  expect((await apply(object)).status).toBe(200);
  expect((await patch({ spec: limits(0.75, 0.5) })).status).toBe(422);
  expect((await patch({ spec: limits("25%", 0.5) })).status).toBe(200);
  expect((await patch({ spec: limits("25%", "50%") })).status).toBe(200);
  expect((await patch({ spec: limits(0.25, "50%") })).status).toBe(422);
});

test("such an object can lose its finalizer, and is then deleted", async () => {
  const event = {
    apiVersion: "v1",
    kind: "Event",
    metadata: { name: "a", finalizers: ["example.com/a"] },
    eventTime: "2026-01-01T00:00:00.120Z",
  };
  const { send, patch } = await serveStored(event, "/api/v1/namespaces/default/events");
  await send("DELETE");
  expect((await patch({ metadata: { finalizers: null } })).status).toBe(200);
  expect((await send("GET")).status).toBe(404);
});

test("a definition with an unknown and a mistyped keyword can be applied again", async () => {
  const object = definition("Old", { type: "string", required: true, readOnly: true });
  const { apply } = await serveStored(object, definitions);
  expect((await apply(object)).status).toBe(200);
  expect((await apply(object)).status).toBe(200);
});

test("a manager can go on applying its repeated keys, and so can engenho apply", async () => {
  const env = [{ name: "A" }, { name: "A", value: "2" }];
  const object = deployment("a", {}, { env });
  const container = { 'k:{"name":"web"}': { "f:env": { 'k:{"name":"A"}': {} } } };
  const fieldsV1 = { "f:spec": { "f:template": { "f:spec": { "f:containers": container } } } };
  const { apply } = await serveStored(object, `${apps}/deployments`, { managers: ["a"], fieldsV1 });
  expect((await apply(object)).status).toBe(200);
  expect((await apply(object, "b")).status).toBe(500);
  expect((await apply(object, "engenho")).status).toBe(200);
});

test("two managers go on applying an atomic field that has got a default", async () => {
  const rules = [{ action: "Ignore", onPodConditions: [{ type: "DisruptionTarget" }] }];
  const template = { spec: { ...podSpec(), restartPolicy: "Never" } };
  const withRules = (list: readonly object[]) => ({
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: "a" },
    spec: { template, podFailurePolicy: { rules: list } },
  });
  const fieldsV1 = { "f:spec": { "f:podFailurePolicy": { "f:rules": {} } } };
  const jobs = "/apis/batch/v1/namespaces/default/jobs";
  const { apply } = await serveStored(withRules(rules), jobs, { managers: ["a", "b"], fieldsV1 });
  expect((await apply(withRules(rules), "a")).status).toBe(200);
  expect((await apply(withRules(rules), "b")).status).toBe(200);
  expect((await apply(withRules([]), "a")).status).toBe(409);
});

const image = `web:latest@sha256:${"0".repeat(64)}`;
const volumes = [{ name: "a", image: { reference: "a:1" } }];

function workload(kind: string): JsonObject {
  const { spec, ...rest } = deployment("a") as JsonObject;
  const container = { image, resources: { limits: { cpu: "100u" } } };
  const template = { ...objectAt(spec, "template"), spec: { ...podSpec(container), volumes } };
  return { ...rest, kind, spec: { ...objectAt(spec), template } };
}

/** The values of {@link workload} that a cluster defaults differently from earlier releases. */
function lateValuesOf(object: JsonObject): readonly unknown[] {
  const spec = at(object, "spec", "template", "spec");
  const [container] = listAt(spec, "containers");
  return [
    at(container, "imagePullPolicy"),
    at(container, "resources", "limits", "cpu"),
    at(listAt(spec, "volumes")[0], "image", "pullPolicy"),
  ];
}

test.each([
  ["DaemonSet", ["IfNotPresent", "100u", undefined]],
  ["StatefulSet", ["IfNotPresent", "100u", undefined]],
  // The template in its ReplicaSet is shown with the same additions, but has stored its policy.
  ["Deployment", ["IfNotPresent", "1m", "IfNotPresent"]],
])("a stored %s keeps the template that its controller knows", async (kind, values) => {
  const object = workload(kind);
  const { read, apply, send } = await serveStored(object, `${apps}/${kind.toLowerCase()}s`);
  const objects = [await read(), (await apply(object)).body, (await send("PUT", object)).body];
  expect(objects.map(lateValuesOf)).toEqual([values, values, values]);
  expect(objects.map((one) => at(one, "metadata", "generation") ?? 1)).toEqual([1, 1, 1]);
});

test.each(["DaemonSet", "StatefulSet", "Deployment"])(
  "a new %s gets every default, and keeps it through an apply and a replacement",
  async (kind) => {
    const { send } = await serve();
    const path = `${apps}/${kind.toLowerCase()}s/a`;
    const apply = () => send("PATCH", `${path}?fieldManager=a`, workload(kind), applyPatch);
    for (const { body } of [
      await apply(),
      await apply(),
      await send("PUT", path, workload(kind)),
    ]) {
      expect(lateValuesOf(body)).toEqual(["Always", "1m", "IfNotPresent"]);
      expect(at(body, "metadata", "generation")).toBe(1);
    }
  },
);

test.each([
  [{ generation: 5 }, ["5", "5", "6"]],
  [{ generation: 5, annotations: { [templateGeneration]: "1" } }, ["1", "1", "2"]],
])("a stored DaemonSet with %j keeps its number", async (metadata, expected) => {
  const object = withMetadata(workload("DaemonSet"), metadata);
  const { read, patch } = await serveStored(object, `${apps}/daemonsets`);
  const objects = [
    await read(),
    (await patch({ spec: { minReadySeconds: 1 } })).body,
    (await patch({ spec: { template: { spec: podSpec() } } })).body,
  ];
  const numbers = objects.map((one) => at(one, "metadata", "annotations", templateGeneration));
  expect(numbers).toEqual(expected);
});

test("a write stores none of a Pod's new defaults, so a backend that runs it sees the same spec", async () => {
  const container = { name: "a", image, resources: { limits: { cpu: "100u" } } };
  const spec = {
    hostNetwork: true,
    initContainers: [{ ...container, name: "b" }],
    containers: [{ ...container, ports: [{ containerPort: 80 }] }],
    volumes,
  };
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "a", namespace: "default" },
    spec,
  };
  const { store, send } = await serve();
  await store.apply("json", manifest(pod));
  const path = "/api/v1/namespaces/default/pods/a";
  await expect.poll(async () => (await send("GET", path)).status).toBe(200);
  const writes = [
    await send("PATCH", `${path}?fieldManager=engenho`, pod, applyPatch),
    await send("PUT", path, withMetadata((await send("GET", path)).body, { labels: { a: "b" } })),
  ];
  expect(writes.map(({ status }) => status)).toEqual([200, 200]);
  const { body } = await store.get({ kind: "Pod", namespace: "default", name: "a" }, "json");
  expect(JSON.parse(new TextDecoder().decode(body)).spec).toEqual(spec);
});

test("engenho apply brings back an export with its uid", async () => {
  const { send } = await serve();
  const exported = withMetadata(deployment("a") as JsonObject, { uid: "old" });
  const path = `${apps}/deployments/a?fieldManager=engenho`;
  expect((await send("PATCH", path, exported, applyPatch)).status).toBe(201);
});

test("a list item that lacks a part of its key is applied again as the same item, and can be corrected", async () => {
  const withConstraint = (constraint: JsonObject) => ({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "a" },
    spec: {
      selector: { matchLabels: { app: "a" } },
      template: {
        metadata: { labels: { app: "a" } },
        spec: { ...podSpec(), topologySpreadConstraints: [constraint] },
      },
    },
  });
  const partial = { maxSkew: 1, topologyKey: "zone" };
  const complete = { ...partial, whenUnsatisfiable: "DoNotSchedule" };
  const { apply } = await serveStored(withConstraint(partial), `${apps}/deployments`);
  const constraintsAfter = async (constraint: JsonObject) => {
    const { body } = await apply(withConstraint(constraint));
    return listAt(body, "spec", "template", "spec", "topologySpreadConstraints");
  };
  expect(await constraintsAfter(partial)).toMatchObject([partial]);
  expect(await constraintsAfter(partial)).toMatchObject([partial]);
  expect(await constraintsAfter(complete)).toEqual([complete]);
});

test("an integer that is stored with an exponent is shown in digits, and can be applied again", async () => {
  const spec = { ...podSpec(), restartPolicy: "Never", activeDeadlineSeconds: JSON.rawJSON("1e2") };
  const job = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: "a" },
    spec: { template: { spec } },
  };
  const { read, apply } = await serveStored(job, "/apis/batch/v1/namespaces/default/jobs");
  expect(at(await read(), "spec", "template", "spec", "activeDeadlineSeconds")).toBe(100);
  expect((await apply(job)).status).toBe(200);
});

test("applying an autoscaling/v1 manifest without a target again writes nothing", async () => {
  const { send } = await serve();
  const autoscaler = {
    apiVersion: "autoscaling/v1",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "a" },
    spec: { maxReplicas: 2, scaleTargetRef: { kind: "Deployment", name: "a" } },
  };
  const path = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a?fieldManager=a";
  const first = await send("PATCH", path, autoscaler, applyPatch);
  expect((await send("PATCH", path, autoscaler, applyPatch)).body).toEqual(first.body);
});

test("a manager can correct an item that it has applied with a blank key", async () => {
  const container = { 'k:{"name":"web"}': { "f:env": { 'k:{"name":""}': {} } } };
  const fieldsV1 = { "f:spec": { "f:template": { "f:spec": { "f:containers": container } } } };
  const object = deployment("a", {}, { env: [{ name: "" }] });
  const { apply } = await serveStored(object, `${apps}/deployments`, { managers: ["a"], fieldsV1 });
  const { body } = await apply(deployment("a", {}, { env: [{ name: "A" }] }));
  const containers = listAt(body, "spec", "template", "spec", "containers");
  expect(containers).toMatchObject([{ env: [{ name: "A" }] }]);
});
