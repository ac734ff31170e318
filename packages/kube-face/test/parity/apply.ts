/** Server-side apply: who owns which field, and what is removed. */

import { expect, test } from "vitest";
import { at, listAt } from "../../src/values/read.ts";
import { configMap, configMaps, mergePatch } from "../support.ts";
import { type Client, deployment, deployments, uniqueName } from "./client.ts";

const conditions = {
  type: "array",
  "x-kubernetes-list-type": "map",
  "x-kubernetes-list-map-keys": ["type"],
  items: { type: "object", required: ["type"], properties: { type: { type: "string" } } },
};
const openAPIV3Schema = {
  type: "object",
  properties: {
    spec: { type: "object", properties: { min: { type: "integer" }, max: { type: "integer" } } },
    status: { type: "object", properties: { conditions } },
  },
};

export function applyTests(client: Client): void {
  let widgets: Promise<string> | undefined;
  async function newWidget() {
    const version = { schema: { openAPIV3Schema }, subresources: { status: {} } };
    widgets ??= client.define("Widget", undefined, version);
    const name = uniqueName("widget");
    const widget = (fields: object, metadata: object = {}): object => ({
      apiVersion: "example.com/v1",
      kind: "Widget",
      metadata: { name, ...metadata },
      ...fields,
    });
    return { path: `${await widgets}/${name}`, widget };
  }

  test("two managers share a list that has keys", async () => {
    const { path, widget } = await newWidget();
    await client.apply(path, "a", widget({ spec: { min: 1 } }));
    const withCondition = (type: string): object => widget({ status: { conditions: [{ type }] } });
    await client.apply(`${path}/status`, "a", withCondition("A"));
    const { body } = await client.apply(`${path}/status`, "b", withCondition("B"));
    expect(body["status"]).toEqual({ conditions: [{ type: "A" }, { type: "B" }] });
  });

  test("owner references and finalizers of a custom resource are merged", async () => {
    const { path, widget } = await newWidget();
    for (const name of ["a", "b"]) {
      const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name, uid: name }];
      await client.apply(path, name, widget({}, { ownerReferences, finalizers: [`x.io/${name}`] }));
    }
    expect((await client.ok("GET", path))["metadata"]).toMatchObject({
      ownerReferences: [{ name: "a" }, { name: "b" }],
      finalizers: ["x.io/a", "x.io/b"],
    });
  });

  test("a manager's status apply does not replace its main apply", async () => {
    const { path, widget } = await newWidget();
    await client.apply(path, "m", widget({ spec: { min: 1 } }, { finalizers: ["x.io/m"] }));
    await client.apply(`${path}/status`, "m", widget({ status: { conditions: [{ type: "A" }] } }));
    const { body } = await client.apply(path, "m", widget({ spec: { max: 5 } }));
    expect(body["spec"]).toEqual({ max: 5 });
    expect(at(body, "metadata", "finalizers")).toBeUndefined();
    expect(listAt(body, "status", "conditions")).toHaveLength(1);
  });

  test("scaling takes over the replica count", async () => {
    const name = uniqueName("web");
    const path = `${deployments}/${name}`;
    await client.apply(path, "helm", deployment(name, { replicas: 2 }));
    await client.ok("PATCH", `${path}/scale`, { spec: { replicas: 7 } }, mergePatch);
    expect(await client.apply(path, "helm", deployment(name, { replicas: 2 }))).toMatchObject({
      status: 409,
      body: {
        message:
          'Apply failed with 1 conflict: conflict with "tester" with subresource "scale" using apps/v1: .spec.replicas',
      },
    });
    const { body } = await client.apply(path, "helm", deployment(name));
    expect(at(body, "spec", "replicas")).toBe(7);
  });

  test("a create is recorded as an Update", async () => {
    const created = await client.ok("POST", configMaps, configMap(uniqueName("map"), { a: "1" }));
    expect(listAt(created, "metadata", "managedFields")).toEqual([
      {
        manager: "tester",
        operation: "Update",
        apiVersion: "v1",
        time: expect.any(String),
        fieldsType: "FieldsV1",
        fieldsV1: { "f:data": { ".": {}, "f:a": {} } },
      },
    ]);
  });

  test("a client can clear managedFields", async () => {
    const name = uniqueName("map");
    await client.ok("POST", configMaps, configMap(name, { a: "1" }));
    const { body } = await client.patch(`${configMaps}/${name}`, {
      metadata: { managedFields: [{}] },
    });
    expect(at(body, "metadata", "managedFields")).toBeUndefined();
  });

  test("kubectl takes over the fields of client-side apply without force", async () => {
    const name = uniqueName("map");
    const key = "kubectl.kubernetes.io/last-applied-configuration";
    const annotations = { [key]: JSON.stringify(configMap(name, { a: "1" })) };
    await client.ok("POST", configMaps, { metadata: { name, annotations }, data: { a: "1" } });
    const changed = configMap(name, { a: "2" });
    expect((await client.apply(`${configMaps}/${name}`, "other", changed)).status).toBe(409);
    const { body } = await client.apply(`${configMaps}/${name}`, "kubectl", changed);
    expect(body["data"]).toEqual({ a: "2" });
    expect(at(body, "metadata", "annotations", key)).toContain('"a":"2"');
  });

  test("an apply may have neither unknown fields nor managedFields", async () => {
    const name = uniqueName("map");
    const path = `${configMaps}/${name}`;
    expect(await client.apply(path, "a", { ...configMap(name), dat: {} })).toMatchObject({
      status: 500,
      body: { message: expect.stringContaining(".dat: field not declared in schema") },
    });
    const metadata = { name, managedFields: [{ manager: "a" }] };
    expect((await client.apply(path, "a", { ...configMap(name), metadata })).status).toBe(400);
  });
}
