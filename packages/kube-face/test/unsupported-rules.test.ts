/** CEL rules that cannot run, or that cost too much. */

import { expect, test } from "vitest";
import type { KubeFaceOptions } from "../src/index.ts";
import { definition, definitions, mergePatch, serve } from "./support.ts";

const recipes = "/apis/example.com/v1/namespaces/default/recipes";

function recipeDefinition(rule: string, description = ""): object {
  const properties = { size: { type: "integer" } };
  const validations = { "x-kubernetes-validations": [{ rule }] };
  return definition("Recipe", { type: "object", description, properties, ...validations });
}

function recipe(name: string): object {
  const metadata = { name, finalizers: ["example.com/keep"] };
  return { apiVersion: "example.com/v1", kind: "Recipe", metadata, spec: { size: 1 } };
}

/** Serves a store that already has the rule, and the recipe `old`. */
async function serveStored(rule: string, options: KubeFaceOptions = {}) {
  const earlier = await serve({ skipUnsupportedRules: true });
  expect((await earlier.send("POST", definitions, recipeDefinition(rule))).status).toBe(201);
  expect((await earlier.send("POST", recipes, recipe("old"))).status).toBe(201);
  return serve(options, earlier.store);
}

const unsupported = ["self.size.isPrime()", "self.size <> 2", "self.size.isAbove(oldSelf.size)"];

test.each(unsupported)("%s refuses a change, and names the option that skips it", async (rule) => {
  const { send, store } = await serveStored(rule);
  const patch = { spec: { size: 2 } };
  expect(await send("PATCH", `${recipes}/old`, patch, mergePatch)).toMatchObject({
    status: 422,
    body: { message: expect.stringContaining("--skip-unsupported-rules") },
  });
  const skipping = await serve({ skipUnsupportedRules: true }, store);
  expect((await skipping.send("PATCH", `${recipes}/old`, patch, mergePatch)).status).toBe(200);
});

test.each([...unsupported, "self.size > oldSelf.?size.orValue(0)"])(
  "a stored object under %s can be read and deleted",
  async (rule) => {
    const { send } = await serveStored(rule);
    expect((await send("DELETE", `${recipes}/old`)).status).toBe(200);
    expect((await send("GET", `${recipes}/old`)).status).toBe(200);
    const patch = { metadata: { finalizers: null } };
    expect((await send("PATCH", `${recipes}/old`, patch, mergePatch)).status).toBe(200);
    expect((await send("GET", `${recipes}/old`)).status).toBe(404);
  },
);

test.each(unsupported)("%s allows a label, and a change of its definition", async (rule) => {
  const { send } = await serveStored(rule);
  const label = { metadata: { labels: { a: "b" } } };
  expect((await send("PATCH", `${recipes}/old`, label, mergePatch)).status).toBe(200);
  const path = `${definitions}/recipes.example.com`;
  expect((await send("PATCH", path, recipeDefinition(rule, "new"), mergePatch)).status).toBe(200);
});

// Kubernetes 1.37 runs `includes` in a stored rule, but does not yet accept it in a new one.
test.each([
  ["[1, 2].includes(self.size) && self.size.includes(1)", 201],
  ["[2].includes(self.size) || self.size.includes(2)", 422],
])("%s gives %i", async (rule, status) => {
  const { send } = await serve();
  await send("POST", definitions, recipeDefinition(rule));
  expect((await send("POST", recipes, recipe("a"))).status).toBe(status);
});

test("the option does not skip a rule that can run", async () => {
  const { send } = await serve({ skipUnsupportedRules: true });
  await send("POST", definitions, recipeDefinition("self.?size.orValue(0) > 1"));
  expect((await send("POST", recipes, recipe("a"))).status).toBe(422);
});

test.each([
  "lists.range(10000).distinct().size() > 0",
  "sets.contains(lists.range(10000), lists.range(10000))",
  "quantity('1e2000000000').isGreaterThan(quantity('1'))",
])("%s exceeds the cost budget", async (rule) => {
  const { send } = await serve();
  await send("POST", definitions, recipeDefinition(rule));
  expect(await send("POST", recipes, recipe("a"))).toMatchObject({
    status: 422,
    body: { message: expect.stringContaining("cost budget") },
  });
});
