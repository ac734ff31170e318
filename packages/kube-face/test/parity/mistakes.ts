/** Mistakes that a controller can make, and that a cluster refuses. */

import { expect, test } from "vitest";
import { textAt } from "../../src/values/read.ts";
import { configMap, configMaps } from "../support.ts";
import {
  type Client,
  deployment,
  deployments,
  pods,
  podSpec,
  type Reply,
  services,
  uniqueName,
} from "./client.ts";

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

  test("a misspelt propagation policy deletes nothing", async () => {
    const name = uniqueName("map");
    await client.ok("POST", configMaps, configMap(name));
    const reply = await client.send("DELETE", `${configMaps}/${name}?propagationPolicy=orphan`);
    expectInvalid(reply, "propagationPolicy");
    await client.ok("GET", `${configMaps}/${name}`);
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
    ["at least one letter", { ports: [{ name: "80", containerPort: 80 }] }],
    ["ports[0].protocol", { ports: [{ containerPort: 80, protocol: "tcp" }] }],
    [
      "ports[1].name: Duplicate",
      { ports: [80, 81].map((containerPort) => ({ name: "a", containerPort })) },
    ],
    ["env[0].name", { env: [{ name: "A=B" }] }],
    ["secretKeyRef.key", { env: [{ name: "A", valueFrom: { secretKeyRef: { name: "a" } } }] }],
    ["envFrom", { envFrom: [{}] }],
    ["httpGet.port", { readinessProbe: { httpGet: { path: "/" } } }],
    ["successThreshold", { livenessProbe: { tcpSocket: { port: 80 }, successThreshold: 2 } }],
    ["lifecycle.preStop", { lifecycle: { preStop: {} } }],
    ["limits[cpu]", { resources: { limits: { cpu: "-1" } } }],
    ["limits[gpu]", { resources: { limits: { gpu: "1" } } }],
  ])("an invalid container: %s", async (field, container) => {
    const pod = { metadata: { name: uniqueName("pod") }, spec: podSpec(container) };
    expectInvalid(await client.send("POST", pods, pod), field);
  });

  test.each([
    ["volumes[1].name: Duplicate", pods, { ...podSpec(), volumes: [{ name: "a" }, { name: "a" }] }],
    ["secret.secretName", pods, { ...podSpec(), volumes: [{ name: "a", secret: {} }] }],
    [
      "initContainers[0].name",
      pods,
      { ...podSpec(), initContainers: [{ name: "web", image: "a" }] },
    ],
    ["spec.nodeSelector", pods, { ...podSpec(), nodeSelector: { a: "b c" } }],
    [
      "tolerations[0].operator",
      pods,
      { ...podSpec(), tolerations: [{ operator: "Exists", value: "a" }] },
    ],
    [
      "spec.ports[1]: Duplicate",
      services,
      {
        ports: [
          { name: "a", port: 80 },
          { name: "b", port: 80 },
        ],
      },
    ],
    ["targetPort", services, { ports: [{ port: 80, targetPort: 70_000 }] }],
    ["nodePort: Forbidden", services, { ports: [{ port: 80, nodePort: 30_001 }] }],
    ["spec.clusterIPs[0]", services, { ports: [{ port: 80 }], clusterIP: "none" }],
    ["spec.parallelism", jobs, { ...jobSpec("web"), parallelism: -1 }],
    ["does not match template", jobs, { ...jobSpec("web"), selector: { matchLabels: { a: "b" } } }],
  ])("an invalid spec: %s", async (field, path, spec) => {
    const object = { metadata: { name: uniqueName("object") }, spec };
    expectInvalid(await client.send("POST", path, object), field);
  });

  test.each([
    [{ operator: "In", values: ["web", "api"] }, 201],
    [{ operator: "In", values: ["api"] }, 422],
    [{ operator: "NotIn", values: ["api"] }, 201],
    [{ operator: "NotIn", values: ["web"] }, 422],
    [{ operator: "NotIn" }, 422],
    [{ operator: "Exists" }, 201],
    [{ operator: "DoesNotExist" }, 422],
    [{ operator: "Equals", values: ["api"] }, 422],
  ])("a selector with the expression %j gives %i", async (expression, status) => {
    const selector = { matchExpressions: [{ key: "app", ...expression }] };
    const object = deployment(uniqueName("web"), { selector });
    expect((await client.send("POST", deployments, object)).status).toBe(status);
  });

  const toleration = { key: "a", operator: "Exists", effect: "NoExecute" };
  const gated = { schedulingGates: [{ name: "a" }], nodeSelector: { a: "b" } };
  test.each([
    ["tolerations", { tolerations: [toleration] }, null, [{ ...toleration, tolerationSeconds: 5 }]],
    ["schedulingGates", gated, [{ name: "a" }, { name: "b" }], null],
    ["nodeSelector", gated, { a: "c" }, { c: "d" }],
    ["activeDeadlineSeconds", { activeDeadlineSeconds: 9 }, 10, 8],
  ])("a Pod's %s can change in one direction only", async (field, spec, refused, allowed) => {
    const name = uniqueName("pod");
    await client.ok("POST", pods, { metadata: { name }, spec: { ...podSpec(), ...spec } });
    const change = (value: unknown) =>
      client.patch(`${pods}/${name}`, { spec: { [field]: value } });
    expectInvalid(await change(refused), `spec.${field}`);
    expect((await change(allowed)).status).toBe(200);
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
