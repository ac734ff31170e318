/** A manifest with changed bytes must not look deleted, or pass for another object. */

import { encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { createEtcdFace } from "../src/index.ts";
import { memory, serve } from "./support.ts";

const ref = { kind: "ConfigMap", namespace: "shop", name: "a" };
const manifest = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}';

async function storeWith(format: string, text: string) {
  const store = await memory();
  const envelope = encodeEnvelope({ ref, format, payload: Buffer.from(text) });
  await store.restore(encodeSnapshot([{ ref, envelope }]));
  return store;
}

test.for(["json", "yaml"])("a syntax error in %s stops the start", async (format) => {
  const store = await storeWith(format, manifest.replace("v1", 'v"'));
  await expect(createEtcdFace(store)).rejects.toMatchObject({ code: "corrupt" });
});

test("so does an object that has lost its apiVersion", async () => {
  const store = await storeWith("json", manifest.replace("apiVersion", "apiVersiom"));
  await expect(createEtcdFace(store)).rejects.toThrow("ConfigMap shop/a has no apiVersion");
});

test.for(["kind", "ConfigMap", "metadata", "name", "a"])(
  "an object whose word %s has changed is served under its own name",
  async (word) => {
    const { client } = await serve(await storeWith("json", manifest.replace(`"${word}"`, '"b"')));
    const value = await client.text("/registry/configmaps/shop/a");
    expect(JSON.parse(value ?? "null")).toMatchObject({
      kind: "ConfigMap",
      metadata: { name: "a" },
    });
  },
);
