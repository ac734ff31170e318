/**
 * No request can stop or stall the server. The large inputs here take minutes with quadratic
 * algorithms, so they would run into the test timeout.
 */

import { expect, test } from "vitest";
import { readProtobuf } from "../src/schema/read-protobuf.ts";
import { listAt, objectAt } from "../src/values/read.ts";
import {
  applyPatch,
  configMap,
  configMaps,
  definition,
  definitions,
  jsonPatch,
  serve,
  strategicPatch,
} from "./support.ts";

const recipes = "/apis/example.com/v1/namespaces/default/recipes";

function times<Item>(length: number, make: (index: number) => Item): Item[] {
  return Array.from({ length }, (_, index) => make(index));
}

function keys(prefix: string, length: number): Record<string, string> {
  return Object.fromEntries(times(length, (index) => [`${prefix}${index}`, "x"]));
}

async function serveRecipes(schema?: object) {
  const served = await serve();
  expect((await served.send("POST", definitions, definition("Recipe", schema))).status).toBe(201);
  const create = (spec: object) => served.send("POST", recipes, { metadata: { name: "a" }, spec });
  return { ...served, create };
}

test("a JSON patch cannot grow an object exponentially", async () => {
  const { send, create } = await serveRecipes();
  await create({ a: ["x"] });
  const patch = times(30, () => ({ op: "copy", from: "/spec/a", path: "/spec/a/-" }));
  expect((await send("PATCH", `${recipes}/a`, patch, jsonPatch)).status).toBe(422);
  expect((await send("GET", `${recipes}/a`)).body["spec"]).toEqual({ a: ["x"] });
});

test("a JSON patch may have 10,000 operations, and no more", async () => {
  const { send } = await serve();
  await send("POST", configMaps, configMap("a", { first: "x" }));
  const patch = (length: number) =>
    times(length, (index) => ({ op: "add", path: `/data/k${index}`, value: "x" }));
  expect((await send("PATCH", `${configMaps}/a`, patch(10_001), jsonPatch)).status).toBe(413);
  const { body } = await send("PATCH", `${configMaps}/a`, patch(10_000), jsonPatch);
  expect(Object.keys(objectAt(body, "data"))).toHaveLength(10_001);
});

test("a JSON patch can neither nest too deeply nor reach a prototype", async () => {
  const { send, create } = await serveRecipes();
  await create({ a: {} });
  const nesting = times(3_000, () => [
    { op: "add", path: "/spec/b", value: {} },
    { op: "move", from: "/spec/a", path: "/spec/b/a" },
    { op: "move", from: "/spec/b", path: "/spec/a" },
  ]).flat();
  const polluting = [{ op: "add", path: "/spec/__proto__", value: { polluted: true } }];
  for (const patch of [nesting, polluting]) {
    expect((await send("PATCH", `${recipes}/a`, patch, jsonPatch)).status).toBe(400);
  }
});

test.each(["1", "12345678901234567890"])("deeply nested JSON around %s gives 400", async (leaf) => {
  const { face } = await serveRecipes();
  const body = `{"metadata":{"name":"a"},"spec":{"a":${"[".repeat(50_000)}${leaf}${"]".repeat(50_000)}}}`;
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${face.url}${recipes}`, { method: "POST", headers, body });
  expect(response.status).toBe(400);
  expect(await response.text()).toContain("128");
});

test("an apply replaces 10,000 keys", async () => {
  const { send } = await serve();
  const path = `${configMaps}/a?fieldManager=test`;
  await send("PATCH", path, configMap("a", keys("old", 10_000)), applyPatch);
  const { body } = await send("PATCH", path, configMap("a", keys("new", 10_000)), applyPatch);
  expect(Object.keys(objectAt(body, "data"))).toEqual(Object.keys(keys("new", 10_000)));
});

test("a strategic merge patch adds 10,000 list entries", async () => {
  const { send } = await serve();
  const templates = "/api/v1/namespaces/default/podtemplates";
  const withEnv = (prefix: string) => {
    const env = times(10_000, (index) => ({ name: `${prefix}${index}` }));
    const containers = [{ name: "web", image: "web", env }];
    return { metadata: { name: "a" }, template: { spec: { containers } } };
  };
  await send("POST", templates, withEnv("A"));
  const { body } = await send("PATCH", `${templates}/a`, withEnv("B"), strategicPatch);
  const [container] = listAt(body, "template", "spec", "containers");
  expect(listAt(container, "env")).toHaveLength(20_000);
});

test("a strategic merge patch cannot name one growing item without bound", async () => {
  const { send } = await serve();
  const templates = "/api/v1/namespaces/default/podtemplates";
  const template = (containers: object[]) => ({ template: { spec: { containers } } });
  await send("POST", templates, { metadata: { name: "a" }, ...template([{ name: "web" }]) });
  const patch = template(times(20_000, (index) => ({ name: "web", env: [{ name: `A${index}` }] })));
  expect((await send("PATCH", `${templates}/a`, patch, strategicPatch)).status).toBe(413);
});

test("protobuf with 30,000 map entries is decoded", () => {
  const varint = (n: number): string =>
    n < 128 ? String.fromCodePoint(n) : String.fromCodePoint((n % 128) + 128) + varint(n >> 7);
  const field = (number: number, bytes: string): string =>
    varint(number * 8 + 2) + varint(bytes.length) + bytes;
  const data = times(30_000, (index) => field(2, field(1, `k${index}`) + field(2, "x"))).join("");
  const type = field(1, "v1") + field(2, "ConfigMap");
  const message = Buffer.from(`k8s\0${field(1, type)}${field(2, data)}`, "latin1");
  expect(Object.keys(objectAt(readProtobuf(message), "data"))).toHaveLength(30_000);
});

test("many unknown fields give a bounded number of warnings", async () => {
  const { face } = await serve();
  const body = JSON.stringify({ ...configMap("a"), ...keys("ü→", 20_000) });
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${face.url}${configMaps}`, { method: "POST", headers, body });
  expect(response.status).toBe(201);
  expect(response.headers.get("warning")).toContain("unknown field");
});

test("schema defaults cannot multiply a request without bound", async () => {
  const text = { type: "string", default: "x".repeat(500_000) };
  const list = { type: "array", items: { type: "object", properties: { text } } };
  const { create } = await serveRecipes({ type: "object", properties: { list } });
  expect((await create({ list: times(20_000, () => ({})) })).status).toBe(413);
});

test("a pattern with nested repetition does not backtrack", async () => {
  const text = { type: "string", pattern: "^(a+)+$" };
  const { create } = await serveRecipes({ type: "object", properties: { text } });
  expect((await create({ text: `${"a".repeat(200)}!` })).status).toBe(422);
});

test("a CEL rule has a cost limit", async () => {
  const rule = "self.all(a, self.all(b, self.all(c, self.all(d, a + b + c + d >= 0))))";
  const list = {
    type: "array",
    items: { type: "integer" },
    "x-kubernetes-validations": [{ rule }],
  };
  const { create } = await serveRecipes({ type: "object", properties: { list } });
  expect((await create({ list: times(1_000, (index) => index) })).status).toBe(422);
  expect((await create({ list: [1, 2, 3] })).status).toBe(201);
});
