/** Changes to definitions: their names, their versions and their columns. */

import { expect, test } from "vitest";
import type { JsonObject } from "../../src/values/json.ts";
import { at, listAt, textAt } from "../../src/values/read.ts";
import { anyObject, definitions } from "../support.ts";
import { type Client, uniqueName } from "./client.ts";

const polling = { timeout: 60_000 };

function version(
  name: string,
  storage: boolean,
  fields?: readonly string[],
  more: object = {},
): object {
  const properties = Object.fromEntries((fields ?? []).map((field) => [field, { type: "string" }]));
  const spec = fields === undefined ? anyObject : { type: "object", properties };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  return { name, served: true, storage, schema, ...more };
}

function conditionsOf(definition: JsonObject): object {
  const conditions = listAt(definition, "status", "conditions");
  return Object.fromEntries(conditions.map((one) => [textAt(one, "type"), textAt(one, "status")]));
}

export function definitionTests(client: Client): void {
  /** Defines `things` in a group of its own, with the object `a`. */
  async function things(
    versions: readonly object[] = [version("v1", true)],
    spec: object = { a: "1" },
  ) {
    const group = `${uniqueName("group")}.example.org`;
    const define = (names: { plural: string; [name: string]: unknown }) =>
      client.ok("POST", definitions, {
        metadata: { name: `${names.plural}.${group}` },
        spec: { group, scope: "Namespaced", names, versions },
      });
    const pathIn = (name: string, plural = "things") =>
      `/apis/${group}/${name}/namespaces/default/${plural}`;
    const statusOf = async (path: string) => (await client.send("GET", path)).status;
    await define({ kind: "Thing", plural: "things", shortNames: ["th"] });
    await expect.poll(() => statusOf(pathIn("v1")), polling).toBe(200);
    const thing = (name: string, apiVersion: string, content: object) => ({
      apiVersion: `${group}/${apiVersion}`,
      kind: "Thing",
      metadata: { name },
      spec: content,
    });
    await client.ok("POST", pathIn("v1"), thing("a", "v1", spec));
    return { group, define, pathIn, statusOf, thing, path: `${definitions}/things.${group}` };
  }

  test("the kind cannot change", async () => {
    const { path } = await things();
    const { body } = await client.patch(path, { spec: { names: { kind: "Item" } } });
    expect(body).toMatchObject({ code: 422, details: { causes: [{ field: "spec.names.kind" }] } });
  });

  test.each([
    { kind: "Thing", plural: "others" },
    { kind: "Other", plural: "others", shortNames: ["th"] },
  ])("a second definition with a name in use waits until it is free: %j", async (names) => {
    const { group, define, pathIn, statusOf, path } = await things();
    const second = `${definitions}/others.${group}`;
    const conditions = async () => conditionsOf(await client.ok("GET", second));
    await define(names);
    await expect
      .poll(conditions, polling)
      .toMatchObject({ NamesAccepted: "False", Established: "False" });
    expect(await statusOf(pathIn("v1", "others"))).toBe(404);
    await client.ok("DELETE", second);
    await expect.poll(() => statusOf(second), polling).toBe(404);
    expect(await statusOf(`${pathIn("v1")}/a`)).toBe(200);

    await define(names);
    await client.ok("DELETE", path);
    await expect.poll(() => statusOf(pathIn("v1", "others")), polling).toBe(200);
    expect((await client.ok("GET", pathIn("v1", "others")))["items"]).toEqual([]);
  });

  test("accepted names and stored versions follow an upgrade, and a stored version must be migrated", async () => {
    const { path } = await things();
    const upgrade = {
      names: { shortNames: ["t"] },
      versions: [version("v1", false), version("v2", true)],
    };
    await client.patch(path, { spec: upgrade });
    await expect
      .poll(async () => (await client.ok("GET", path))["status"], polling)
      .toMatchObject({ storedVersions: ["v1", "v2"], acceptedNames: { shortNames: ["t"] } });
    const removal = { spec: { versions: [version("v2", true)] } };
    const refusal = { code: 422, details: { causes: [{ field: "status.storedVersions[0]" }] } };
    expect((await client.patch(path, removal)).body).toMatchObject(refusal);
    expect(
      (await client.patch(`${path}/status`, { status: { storedVersions: ["v2"] } })).status,
    ).toBe(200);
    expect((await client.patch(path, removal)).status).toBe(200);
  });

  test("discovery prefers the stable version, and a deprecated one gives a warning", async () => {
    const old = version("v1alpha1", false, undefined, { deprecated: true });
    const { group, pathIn } = await things([old, version("v1", true), version("v2beta1", false)]);
    const versions = async () =>
      listAt((await client.send("GET", `/apis/${group}`)).body, "versions");
    await expect
      .poll(versions, polling)
      .toMatchObject(["v1", "v2beta1", "v1alpha1"].map((name) => ({ version: name })));
    expect((await client.send("GET", pathIn("v1alpha1"))).warnings).toEqual([
      `299 - "${group}/v1alpha1 Thing is deprecated; use ${group}/v1 Thing"`,
    ]);
  });

  test("a field that leaves the schema is no longer shown, and that is no new generation", async () => {
    const { path, pathIn } = await things([version("v1", true, ["a", "b"])], { a: "1", b: "2" });
    await client.patch(path, { spec: { versions: [version("v1", true, ["a"])] } });
    const object = `${pathIn("v1")}/a`;
    await expect
      .poll(async () => (await client.ok("GET", object))["spec"], polling)
      .toEqual({ a: "1" });
    const { body } = await client.patch(object, { metadata: { labels: { a: "b" } } });
    expect(at(body, "metadata", "generation")).toBe(1);
  });

  test("objects are kept in the storage version", async () => {
    const { pathIn, thing } = await things([
      version("v1", true, ["a"]),
      version("v2", false, ["a", "b"]),
    ]);
    const created = await client.ok("POST", pathIn("v2"), thing("b", "v2", { a: "1", b: "2" }));
    expect(created["spec"]).toEqual({ a: "1" });
    const read = await client.ok("GET", `${pathIn("v2")}/a`);
    const replaced = await client.ok("PUT", `${pathIn("v2")}/a`, read);
    expect(at(replaced, "metadata", "resourceVersion")).toBe(
      at(read, "metadata", "resourceVersion"),
    );
  });

  test("a create in a terminating namespace is refused with the cause that controllers look for", async () => {
    const namespace = await client.newNamespace();
    const path = `/api/v1/namespaces/${namespace}`;
    await client.ok("POST", `${path}/configmaps`, {
      metadata: { name: "a", finalizers: ["example.com/hold"] },
    });
    await client.ok("DELETE", path);
    const create = async () =>
      (await client.send("POST", `${path}/configmaps?dryRun=All`, { metadata: { name: "b" } }))
        .body;
    const causes = [{ reason: "NamespaceTerminating", field: "metadata.namespace" }];
    await expect.poll(create, polling).toMatchObject({ code: 403, details: { causes } });
  });
}
