/**
 * Definitions, where this server cannot do as a cluster does or the comparison with one does not
 * reach.
 */

import { expect, test } from "vitest";
import { compileJsonPath, unsupportedStep } from "../src/tables/json-path.ts";
import { at } from "../src/values/read.ts";
import {
  anyObject,
  configMap,
  configMaps,
  definition,
  definitions,
  manifest,
  mergePatch,
  serve,
  watch,
} from "./support.ts";

const recipesIn = (version: string) => `/apis/example.com/${version}/namespaces/default/recipes`;
const recipeDefinition = `${definitions}/recipes.example.com`;

function withSpec(original: object, spec: object): object {
  return { ...original, spec: { ...(original as { spec: object }).spec, ...spec } };
}

test("without its conversion webhook, a write in another version erases nothing", async () => {
  const { send } = await serve();
  const versions = Object.entries({ v1: "size", v2: "replicas" }).map(([name, field]) => {
    const spec = { type: "object", properties: { [field]: { type: "string" } } };
    const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
    return { name, served: true, storage: name === "v2", schema };
  });
  await send(
    "POST",
    definitions,
    withSpec(definition("Recipe"), { versions, conversion: { strategy: "Webhook" } }),
  );
  await send("POST", recipesIn("v1"), { metadata: { name: "a" }, spec: { size: "3" } });
  const patch = (change: object) => send("PATCH", `${recipesIn("v2")}/a`, change, mergePatch);
  expect(
    (await patch({ metadata: { labels: { a: "b" }, finalizers: ["example.com/hold"] } })).status,
  ).toBe(200);
  expect((await patch({ spec: { replicas: "4" } })).body).toMatchObject({
    code: 400,
    message: expect.stringContaining("change it through example.com/v1"),
  });
  await send("DELETE", `${recipesIn("v2")}/a`);
  expect((await send("GET", `${recipesIn("v1")}/a`)).body).toMatchObject({
    metadata: { labels: { a: "b" }, deletionTimestamp: expect.any(String) },
    spec: { size: "3" },
  });
});

test("orphaning an object keeps the fields that its first version lacks", async () => {
  const { send } = await serve();
  const versions = [
    { name: "v1", spec: { type: "object" } },
    { name: "v2", spec: anyObject },
  ].map(({ name, spec }) => {
    const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
    return { name, served: true, storage: name === "v2", schema };
  });
  await send("POST", definitions, withSpec(definition("Recipe"), { versions }));
  const { body: owner } = await send("POST", configMaps, configMap("owner"));
  const uid = at(owner, "metadata", "uid");
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "owner", uid }];
  await send("POST", recipesIn("v2"), { metadata: { name: "a", ownerReferences }, spec: { n: 1 } });
  await send("DELETE", `${configMaps}/owner?propagationPolicy=Orphan`);
  const { body } = await send("GET", `${recipesIn("v2")}/a`);
  expect([at(body, "metadata", "ownerReferences"), body["spec"]]).toEqual([undefined, { n: 1 }]);
});

test("a definition cannot share the objects of a built-in kind", async () => {
  const { send } = await serve();
  const shadow = withSpec(definition("Secret"), { group: "example.k8s.io" });
  const { body } = await send("POST", definitions, {
    ...shadow,
    metadata: { name: "secrets.example.k8s.io" },
  });
  expect(at(body, "status", "conditions")).toMatchObject([
    { reason: "KindConflict" },
    { status: "False" },
  ]);
});

test("a kind that an earlier release let change can be changed back", async () => {
  const { send, store } = await serve();
  const { body } = await send("POST", definitions, definition("Recipe"));
  await send("POST", recipesIn("v1"), { metadata: { name: "a" } });
  await store.apply(
    "json",
    manifest(withSpec(body, { names: { kind: "Item", plural: "recipes" } })),
  );
  await send("PATCH", recipeDefinition, { spec: { names: { kind: "Recipe" } } }, mergePatch);
  expect((await send("GET", `${recipesIn("v1")}/a`)).status).toBe(200);
});

test("a definition that kube-apiserver left half established is served", async () => {
  const { send, store } = await serve();
  const conditions = [
    { type: "NamesAccepted", status: "True" },
    { type: "Established", status: "False", reason: "Installing" },
  ];
  await store.apply("json", manifest({ ...definition("Recipe"), status: { conditions } }));
  const groups = async () => (await send("GET", "/apis")).body["groups"];
  await expect
    .poll(groups, { timeout: 60_000 })
    .toContainEqual(expect.objectContaining({ name: "example.com" }));
});

test("a watch ends when its definition is changed or deleted, after the last events", async () => {
  const { face, send } = await serve();
  await send("POST", definitions, definition("Recipe"));
  const first = await watch(face, `${recipesIn("v1")}?watch=true`);
  await send("PATCH", recipeDefinition, { spec: { names: { listKind: "Cookbook" } } }, mergePatch);
  await expect(first()).rejects.toThrow("the watch has ended");
  expect((await send("GET", recipesIn("v1"))).body["kind"]).toBe("Cookbook");

  const second = await watch(face, `${recipesIn("v1")}?watch=true`);
  await send("POST", recipesIn("v1"), { metadata: { name: "a" } });
  await send("DELETE", recipeDefinition);
  expect([(await second()).type, (await second()).type]).toEqual(["ADDED", "DELETED"]);
  await expect(second()).rejects.toThrow("the watch has ended");
});

const sample = {
  labels: { "app.example.com/name": "web" },
  items: [{ n: 1 }, { n: 2, type: "Ready", ref: { ok: true }, value: "x" }, { n: 10, value: "y" }],
};

test.each([
  [".items[*].value", "x"],
  [".items[-1].n", 10],
  [".items[1:].n", 2],
  [".labels.*", "web"],
  [String.raw`.labels.app\.example\.com/name`, "web"],
  [`.items[?(@.type == 'Ready')].n`, 2],
  [".items[?(@.ref.ok==true)].value", "x"],
  [".items[?(@.n>2)].value", "y"],
  ['.items[?(@.value!="x")].n', 10],
  [".items[?(@.value)].n", 2],
  [".items[5].n", undefined],
])("the column %s shows %s", (path, expected) => {
  expect(compileJsonPath(path)?.(sample)).toBe(expected);
  expect(unsupportedStep(path)).toBeUndefined();
});

test("a JSONPath step that is not supported gives a warning, and its column says so", async () => {
  const { face, send } = await serve();
  const additionalPrinterColumns = [{ name: "Size", type: "string", jsonPath: ".spec..size" }];
  const body = JSON.stringify(definition("Recipe", anyObject, { additionalPrinterColumns }));
  const headers = { "content-type": "application/json" };
  const created = await fetch(`${face.url}${definitions}`, { method: "POST", body, headers });
  expect(created.headers.get("warning")).toContain("cannot evaluate ..size");
  await send("POST", recipesIn("v1"), { metadata: { name: "a" }, spec: { size: "1" } });
  const table = await fetch(`${face.url}${recipesIn("v1")}`, {
    headers: { accept: "application/json;as=Table" },
  });
  expect(await table.json()).toMatchObject({ rows: [{ cells: ["a", "<unsupported>"] }] });
});
