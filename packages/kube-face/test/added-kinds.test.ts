/** Kinds and fields that became built in after stores had been written without them. */

import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { Client, podSpec } from "./parity/client.ts";
import { anyObject, definitions, serve } from "./support.ts";

test.each([
  ["StorageVersionMigration", "migration.k8s.io"],
  ["DeviceTaintRule", "devices.k8s.io"],
  ["DeviceTaintRule", "resource.k8s.io"],
])("a definition can have the kind %s in %s", async (kind, group) => {
  const { face, store } = await serve();
  const client = new Client(face);
  const plural = `${kind.toLowerCase()}s`;
  const annotations = { "api-approved.kubernetes.io": "unapproved" };
  const versions = [
    { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: anyObject } },
  ];
  await client.ok("POST", definitions, {
    metadata: { name: `${plural}.${group}`, annotations },
    spec: { group, scope: "Cluster", names: { kind, plural }, versions },
  });
  const object = { metadata: { name: "a" }, spec: { own: true } };
  expect(await client.ok("POST", `/apis/${group}/v1/${plural}`, object)).toMatchObject(object);
  // A write as the built-in kind would drop the object's fields.
  await client.patch(`/apis/resource.k8s.io/v1/${plural}/a`, { metadata: { labels: { a: "b" } } });
  expect(await client.ok("GET", `/apis/${group}/v1/${plural}/a`)).toMatchObject(object);
  expect(store.resourceCount()).toBe(2);
});

test.each([
  { versions: ["v1beta1"], offersV1: false },
  { versions: ["v1", "v1beta1"], offersV1: true },
])(
  "a backend that has a kind in $versions decides its versions",
  async ({ versions, offersV1 }) => {
    await using plain = await createInMemoryBackend();
    const resource = {
      group: "resource.k8s.io",
      kind: "DeviceTaintRule",
      plural: "devicetaintrules",
      singular: "devicetaintrule",
      referenceKind: "DeviceTaintRule",
      shortNames: [],
      categories: [],
      namespaced: false,
      versions,
    };
    const { send } = await serve({}, wrapBackend(plain, { apiResources: async () => [resource] }));
    expect((await send("GET", "/apis/resource.k8s.io/v1beta1/devicetaintrules")).status).toBe(200);
    expect((await send("GET", "/apis/resource.k8s.io/v1/devicetaintrules")).status).toBe(
      offersV1 ? 200 : 404,
    );
  },
);

test("a field whose type is in an alpha version is checked", async () => {
  const { send } = await serve();
  const template = { spec: { ...podSpec(), restartPolicy: "Never" } };
  const create = (gang: object) =>
    send("POST", "/apis/batch/v1/namespaces/default/jobs?fieldValidation=Strict", {
      metadata: { name: "a" },
      spec: { template, scheduling: { schedulingPolicy: { gang } } },
    });
  expect((await create({ misspelt: 2 })).status).toBe(400);
  expect((await create({ minCount: 2 })).status).toBe(201);
});
