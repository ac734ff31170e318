/** Random applies, updates and patches from three managers must give the same objects, owners and conflicts on both servers. */

import fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { mergePatch as merged } from "../../src/patches/merge-patch.ts";
import {
  canonicalJson,
  isObject,
  type Json,
  type JsonObject,
  omit,
  pick,
} from "../../src/values/json.ts";
import { listAt, objectAt } from "../../src/values/read.ts";
import { anyObject, mergePatch } from "../support.ts";
import { type Client, deployments, type Reply, uniqueName } from "./client.ts";

const seed = Number(process.env["SEED"]);
const numRuns = process.env["SOAK"] === "true" ? 300 : 25;

const text = fc.constantFrom("x", "y");
const count = fc.constantFrom(1, 2, 3);

/** An object with any subset of these fields. */
function someOf(fields: Record<string, fc.Arbitrary<Json>>): fc.Arbitrary<JsonObject> {
  return fc.record(fields, { requiredKeys: [], noNullPrototype: true });
}

/** A list with distinct keys, in any order. */
function listOf(
  key: string,
  values: readonly Json[],
  fields: fc.Arbitrary<JsonObject>,
): fc.Arbitrary<Json> {
  const item = fc.tuple(fc.constantFrom(...values), fields);
  return fc
    .uniqueArray(item, { selector: ([id]) => id, maxLength: values.length })
    .map((items) => items.map(([id, rest]) => ({ [key]: id, ...rest })));
}

const metadata = someOf({
  labels: someOf({ a: text, b: text }),
  annotations: someOf({ a: text, b: text }),
  finalizers: fc.shuffledSubarray(["x.io/a", "x.io/b", "x.io/c"]),
});
const conditions = listOf(
  "type",
  ["A", "B", "C"],
  fc.record({ status: fc.constantFrom("True", "False") }),
);

const container = fc
  .tuple(
    fc.constantFrom("web:1", "web:2"),
    someOf({
      args: fc.shuffledSubarray(["-a", "-b"], { minLength: 1 }),
      env: listOf("name", ["A", "B", "C"], someOf({ value: text })),
      ports: listOf("containerPort", [80, 81], fc.constant({})),
    }),
  )
  .map(([image, rest]) => ({ image, ...rest }));

const deploymentSpec = fc
  .tuple(
    someOf({ replicas: count, minReadySeconds: count }),
    container,
    listOf("name", ["side", "car"], container),
    someOf({ nodeSelector: fc.record({ zone: text }) }),
  )
  .map(([fields, main, others, pod]): JsonObject => {
    const labels = { app: "web" };
    const containers = [{ name: "web", ...main }, ...(others as Json[])];
    const template = { metadata: { labels }, spec: { ...pod, containers } };
    return { ...fields, selector: { matchLabels: labels }, template };
  });

const string = { type: "string" };
const integer = { type: "integer" };
const keyedList = (key: string, properties: object): object => ({
  type: "array",
  "x-kubernetes-list-type": "map",
  "x-kubernetes-list-map-keys": [key],
  items: { type: "object", required: [key], properties: { [key]: string, ...properties } },
});
const gizmoSchema = {
  type: "object",
  properties: {
    spec: {
      type: "object",
      properties: {
        replicas: { ...integer, default: 1 },
        range: { type: "object", properties: { min: integer, max: integer } },
        pair: {
          type: "object",
          "x-kubernetes-map-type": "atomic",
          properties: { a: string, b: string },
        },
        settings: { type: "object", additionalProperties: string },
        args: { type: "array", items: string },
        tags: { type: "array", "x-kubernetes-list-type": "set", items: string },
        parts: keyedList("name", { size: integer, colour: string }),
        free: anyObject,
      },
    },
    status: {
      type: "object",
      properties: { replicas: integer, conditions: keyedList("type", { status: string }) },
    },
  },
};
const gizmoSpec = someOf({
  replicas: count,
  range: someOf({ min: count, max: count }),
  pair: someOf({ a: text, b: text }),
  settings: someOf({ a: text, b: text }),
  args: fc.shuffledSubarray(["-a", "-b"]),
  tags: fc.shuffledSubarray(["a", "b", "c"]),
  parts: listOf("name", ["a", "b", "c"], someOf({ size: count, colour: text })),
  free: someOf({ a: text, deep: someOf({ b: text }) }),
});

function stepsFor(spec: fc.Arbitrary<JsonObject>) {
  const step = fc.record({
    verb: fc.constantFrom(
      "apply",
      "apply",
      "apply",
      "update",
      "patch",
      "scale",
      "apply status",
      "patch status",
    ),
    manager: fc.constantFrom("a", "b", "c"),
    force: fc.boolean(),
    metadata,
    spec,
    conditions,
    replicas: count,
  });
  return fc.array(step, { minLength: 2, maxLength: 10, size: "max" });
}

type Step = ReturnType<typeof stepsFor> extends fc.Arbitrary<(infer Item)[]> ? Item : never;

interface Subject {
  readonly path: string;
  readonly apiVersion: string;
  readonly kind: string;
}

async function run(client: Client, subject: Subject, name: string, step: Step): Promise<Reply> {
  const { apiVersion, kind } = subject;
  const { manager, spec } = step;
  const path = `${subject.path}/${name}`;
  const query = `?fieldManager=${manager}`;
  const applier = `${manager}&force=${step.force}`;
  const content = { apiVersion, kind, metadata: { name, ...step.metadata }, spec };
  const status = { conditions: step.conditions };
  if (step.verb === "apply") return client.apply(path, applier, content);
  const current = await client.send("GET", path);
  if (current.status === 404) return client.send("POST", subject.path + query, content);
  switch (step.verb) {
    case "update":
      return client.send("PUT", path + query, {
        ...(merged(current.body, content) as JsonObject),
        spec,
      });
    case "patch": {
      const type = kind === "Deployment" ? "application/strategic-merge-patch+json" : mergePatch;
      return client.send(
        "PATCH",
        path + query,
        { metadata: omit(step.metadata, "finalizers"), spec },
        type,
      );
    }
    case "scale":
      return client.patch(`${path}/scale${query}`, { spec: { replicas: step.replicas } });
    case "apply status":
      return client.apply(`${path}/status`, applier, {
        apiVersion,
        kind,
        metadata: { name },
        status,
      });
    case "patch status":
      break;
  }
  return client.patch(`${path}/status${query}`, { status });
}

/** Drops what differs between any two servers: uids, versions and times. Entries are ordered by time, so they are sorted. */
function comparable(reply: Reply, object: JsonObject): unknown {
  const owners = listAt(object, "metadata", "managedFields")
    .filter(isObject)
    .map((entry) => [
      canonicalJson(pick(entry, "manager", "operation", "subresource")),
      entry["fieldsV1"],
    ]);
  const conflicts = reply.status === 409 ? listAt(reply.body, "details", "causes") : [];
  return {
    status: reply.status,
    conflicts: conflicts.map(canonicalJson).sort(),
    metadata: pick(objectAt(object, "metadata"), "labels", "annotations", "finalizers"),
    spec: object["spec"],
    conditions: listAt(object, "status", "conditions").map((one) =>
      pick(objectAt(one), "type", "status"),
    ),
    owners: Object.fromEntries(owners),
  };
}

export function differentialTests(simulated: Client, real: Client): void {
  const gizmos = "/apis/example.com/v1/namespaces/default/gizmos";
  beforeAll(async () => {
    const scale = { specReplicasPath: ".spec.replicas", statusReplicasPath: ".status.replicas" };
    const version = {
      schema: { openAPIV3Schema: gizmoSchema },
      subresources: { status: {}, scale },
    };
    for (const client of [simulated, real]) await client.define("Gizmo", undefined, version);
  });

  test.each([
    { path: deployments, apiVersion: "apps/v1", kind: "Deployment", spec: deploymentSpec },
    { path: gizmos, apiVersion: "example.com/v1", kind: "Gizmo", spec: gizmoSpec },
  ])("agree on random writes to a $kind", { timeout: 900_000 }, async (subject) => {
    const property = fc.asyncProperty(stepsFor(subject.spec), async (steps) => {
      const name = uniqueName("random");
      for (const step of steps) {
        const outcome = async (client: Client): Promise<unknown> => {
          const reply = await run(client, subject, name, step);
          return comparable(reply, (await client.send("GET", `${subject.path}/${name}`)).body);
        };
        const [actual, expected] = await Promise.all([outcome(simulated), outcome(real)]);
        expect(actual, JSON.stringify(step)).toEqual(expected);
      }
    });
    // Shrinking would send thousands of requests. The first difference shows the step that caused it.
    await fc.assert(property, { seed, numRuns, endOnFailure: true });
  });
}
