/**
 * Generators of objects and patches for the differential test. Their values are few, so that
 * writers often collide.
 */

import * as fc from "fast-check";
import type { Json, JsonObject } from "../../src/values/json.ts";
import { anyObject } from "../support.ts";

const text = fc.constantFrom("x", "y");
export const count = fc.constantFrom(1, 2, 3);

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

export const metadata = someOf({
  labels: someOf({ a: text, b: text }),
  annotations: someOf({ a: text, b: text }),
  finalizers: fc.shuffledSubarray(["x.io/a", "x.io/b", "x.io/c"]),
});
export const conditions = listOf(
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
export const gizmoSchema = {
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

/**
 * Patches for a list with this merge key. They delete, replace and reorder items, and can repeat a
 * key.
 */
function listPatches(
  field: string,
  key: string,
  values: readonly Json[],
  fields: fc.Arbitrary<JsonObject>,
): fc.Arbitrary<JsonObject> {
  const id = fc.constantFrom(...values).map((value) => ({ [key]: value }));
  const update = fc.tuple(id, fields).map(([one, rest]) => ({ ...one, ...rest }));
  const deletion = id.map((one) => ({ ...one, $patch: "delete" }));
  const changes = fc.array(fc.oneof(update, update, deletion), { minLength: 1, maxLength: 3 });
  const order = fc.shuffledSubarray(
    values.map((value) => ({ [key]: value })),
    { minLength: 1 },
  );
  return fc.oneof(
    changes.map((list) => ({ [field]: list })),
    changes.map((list) => ({ [field]: [...list, { $patch: "replace" }] })),
    fc.record({ [field]: changes, [`$setElementOrder/${field}`]: order }),
  );
}

const mapPatch = someOf({
  a: fc.option(text),
  b: text,
  $patch: fc.constantFrom("replace", "delete"),
});
const finalizers = fc.shuffledSubarray(["x.io/a", "x.io/b", "x.io/c"]);

export const metadataPatch = fc.oneof(
  someOf({ labels: mapPatch, finalizers }),
  someOf({ "$deleteFromPrimitiveList/finalizers": finalizers }),
);

const templatePatch = listPatches("env", "name", ["A", "B", "C"], someOf({ value: text })).map(
  (env) => ({ spec: { template: { spec: { containers: [{ name: "web", ...env }] } } } }),
);

const statefulSetSpec = fc
  .tuple(
    deploymentSpec,
    someOf({
      updateStrategy: someOf({ rollingUpdate: someOf({ partition: count }) }),
      persistentVolumeClaimRetentionPolicy: someOf({
        whenScaled: fc.constantFrom("Retain", "Delete"),
      }),
    }),
  )
  .map(([common, own]) => ({ ...common, ...own, serviceName: "web" }));

const servicePorts = fc
  .shuffledSubarray(
    [
      { name: "http", port: 80 },
      { name: "dns", port: 53, protocol: "UDP" },
      { name: "dns-tcp", port: 53, protocol: "TCP" },
    ],
    { minLength: 1 },
  )
  .chain((ports) =>
    fc.tuple(
      ...ports.map((port) => someOf({ targetPort: count }).map((rest) => ({ ...port, ...rest }))),
    ),
  );

const serviceSpec = fc
  .tuple(
    servicePorts,
    someOf({
      selector: someOf({ a: text, b: text }),
      sessionAffinity: fc.constantFrom("None", "ClientIP"),
      publishNotReadyAddresses: fc.boolean(),
    }),
  )
  .map(([ports, rest]) => ({ ...rest, ports }));

export interface Subject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly subresources: readonly ("status" | "scale")[];
  /** The fields besides `metadata`. */
  readonly content: fc.Arbitrary<JsonObject>;
  /** Strategic merge patches with directives. A custom kind has none. */
  readonly directives?: fc.Arbitrary<JsonObject>;
}

function withSpec(spec: fc.Arbitrary<JsonObject>): fc.Arbitrary<JsonObject> {
  return spec.map((value) => ({ spec: value }));
}

export const subjects: readonly Subject[] = [
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    subresources: ["status", "scale"],
    content: withSpec(deploymentSpec),
    directives: templatePatch,
  },
  {
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    subresources: ["status", "scale"],
    content: withSpec(statefulSetSpec),
    directives: templatePatch,
  },
  {
    apiVersion: "v1",
    kind: "Service",
    subresources: ["status"],
    content: withSpec(serviceSpec),
    directives: withSpec(
      listPatches(
        "ports",
        "port",
        [53, 80, 81],
        fc.record({ name: fc.constantFrom("p", "q", "r") }),
      ),
    ),
  },
  {
    apiVersion: "v1",
    kind: "ConfigMap",
    subresources: [],
    content: someOf({
      data: someOf({ a: text, b: text }),
      binaryData: someOf({ c: fc.constantFrom("eA==", "eQ==") }),
    }),
    directives: someOf({ data: mapPatch }),
  },
  {
    apiVersion: "example.com/v1",
    kind: "Gizmo",
    subresources: ["status", "scale"],
    content: withSpec(gizmoSpec),
  },
];
