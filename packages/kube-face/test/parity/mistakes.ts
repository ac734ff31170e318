/** Mistakes that a controller can make, and that a cluster refuses. */

import { expect, test } from "vitest";
import { textAt } from "../../src/values/read.ts";
import { configMap, configMaps } from "../support.ts";
import { type Client, pods, podSpec, type Reply, uniqueName } from "./client.ts";

const jobs = "/apis/batch/v1/namespaces/default/jobs";
const claims = "/api/v1/namespaces/default/persistentvolumeclaims";

function owner(name: string, fields: object = {}): object {
  return { apiVersion: "v1", kind: "ConfigMap", name, uid: name, ...fields };
}

function jobSpec(image: string): object {
  return { template: { spec: { ...podSpec({ image }), restartPolicy: "Never" } } };
}

function expectInvalid({ status, body }: Reply, field: string): void {
  expect(status).toBe(422);
  expect(textAt(body, "message")).toContain(field);
}

export function mistakeTests(client: Client): void {
  test("an object in a missing namespace", async () => {
    const path = "/api/v1/namespaces/nowhere/configmaps";
    expect((await client.send("POST", path, configMap("a"))).status).toBe(404);
  });

  test("a create with a resourceVersion", async () => {
    const metadata = { name: uniqueName("map"), resourceVersion: "5" };
    expect(await client.send("POST", configMaps, { metadata })).toMatchObject({
      status: 500,
      body: { message: "resourceVersion should not be set on objects to be created" },
    });
  });

  test("an update of a custom resource without a resourceVersion", async () => {
    const path = await client.define("Gadget");
    const gadget = { apiVersion: "example.com/v1", kind: "Gadget", metadata: { name: "a" } };
    await client.ok("POST", path, gadget);
    expectInvalid(await client.send("PUT", `${path}/a`, gadget), "must be specified for an update");
  });

  test("a new finalizer on a terminating object", async () => {
    const name = uniqueName("map");
    await client.ok("POST", configMaps, { metadata: { name, finalizers: ["x.io/a"] } });
    await client.ok("DELETE", `${configMaps}/${name}`);
    const patch = { metadata: { finalizers: ["x.io/a", "x.io/b"] } };
    expectInvalid(await client.patch(`${configMaps}/${name}`, patch), "no new finalizers");
  });

  test.each([
    ["metadata.finalizers[0]", { finalizers: ["plain"] }],
    [
      "Only one reference can have Controller",
      { ownerReferences: [owner("a", { controller: true }), owner("b", { controller: true })] },
    ],
    [".uid", { ownerReferences: [owner("a", { uid: undefined })] }],
    ["metadata.annotations: Too long", { annotations: { a: "x".repeat(270_000) } }],
  ])("invalid metadata: %s", async (field, fields) => {
    const metadata = { name: uniqueName("map"), ...fields };
    expectInvalid(await client.send("POST", configMaps, { metadata }), field);
  });

  test.each([
    ["livenessProbe: Required value", { livenessProbe: {} }],
    [
      "env[0].valueFrom",
      { env: [{ name: "A", value: "a", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }] },
    ],
    ["ports[0].name", { ports: [{ name: "a".repeat(21), containerPort: 80 }] }],
  ])("an invalid container: %s", async (field, container) => {
    const pod = { metadata: { name: uniqueName("pod") }, spec: podSpec(container) };
    expectInvalid(await client.send("POST", pods, pod), field);
  });

  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  test.each([
    [
      "a Pod's env",
      pods,
      podSpec(),
      podSpec({ env: [{ name: "A" }] }),
      podSpec({ image: "web:2" }),
    ],
    ["a Job's image", jobs, jobSpec("web:1"), jobSpec("web:2"), { parallelism: 2 }],
    [
      "a claim's class",
      claims,
      { ...claim, storageClassName: "a" },
      { storageClassName: "b" },
      { volumeName: "v" },
    ],
  ])("a change of %s", async (_, path, spec, refused, allowed) => {
    const name = uniqueName("fixed");
    await client.ok("POST", path, { metadata: { name }, spec });
    expectInvalid(await client.patch(`${path}/${name}`, { spec: refused }), "spec");
    expect((await client.patch(`${path}/${name}`, { spec: allowed })).status).toBe(200);
  });
}
