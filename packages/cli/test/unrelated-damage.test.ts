/** Damage to one object does not stop a command on others. */

import { readFile, truncate, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { configMap, definition, engenho, fileWith, filled, names, storeWith } from "./support.ts";

function widget(metadata: string): string {
  return `{ apiVersion: example.com/v1, kind: Widget, metadata: { ${metadata} } }\n---\n`;
}

async function breakDefinition(store: string): Promise<void> {
  const file = join(store, "CustomResourceDefinition/_cluster/widgets.example.com.envelope");
  await writeFile(file, (await readFile(file, "latin1")).replace('"scope":', '"scope"!'), "latin1");
}

test("a mix works with a broken definition, and doctor names it", async () => {
  const store = { routes: [{ kinds: "ConfigMap", store: "./a" }], otherwise: "./b" };
  const faces = [{ name: "shop", protocol: "kubernetes", store }];
  const mix = await fileWith("mix.yaml", JSON.stringify({ faces }));
  await filled(mix, configMap("one") + definition("Widget"));
  await breakDefinition(join(dirname(mix), "b"));
  expect(await names("cm", mix)).toBe("configmap/one");
  expect(await engenho("doctor", mix)).toMatchObject({
    status: 3,
    stdout: expect.stringContaining("widgets.example.com is damaged"),
  });
});

test("delete names an unknown kind and removes the rest, beside a damaged file", async () => {
  const secret = "{ apiVersion: v1, kind: Secret, metadata: { name: key } }";
  const store = await storeWith(configMap("one") + secret);
  await truncate(join(store, "Secret/default/key.envelope"), 10);
  const file = await fileWith("old.yaml", configMap("one") + widget("name: gone"));
  expect(await engenho("delete", "-f", file, "-s", store)).toEqual({
    status: 1,
    stdout: "configmap/one deleted",
    stderr: expect.stringContaining("Widget"),
  });
});

test("delete warns of the finalizers that it ignores for lack of a definition", async () => {
  const widgets = widget("name: free") + widget("name: held, finalizers: [example.com/keep]");
  const store = await storeWith(definition("Widget") + widgets);
  await breakDefinition(store);
  expect(await engenho("delete", "widgets", "free", "held", "-s", store)).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/^warning: the finalizers of .*held were ignored.*$/),
  });
});
