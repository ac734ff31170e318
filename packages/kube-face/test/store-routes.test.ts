/** A served store can be backed up and checked through its URL. */

import { wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { configMap, configMaps, serve } from "./support.ts";

test("the snapshot route returns the store's exact snapshot", async () => {
  const { face, store, send } = await serve();
  await send("POST", configMaps, configMap("a"));
  const yaml = "# a comment\napiVersion: example.com/v1\nkind: Undefined\nmetadata: { name: b }\n";
  await store.apply("yaml", new TextEncoder().encode(yaml));
  const response = await fetch(`${face.url}/engenho/v1/snapshot`);
  const expected = await store.snapshot();
  expect(response.headers.get("content-length")).toBe(String(expected.length));
  expect(Buffer.from(await response.arrayBuffer()).equals(expected)).toBe(true);
  expect((await send("DELETE", "/engenho/v1/snapshot")).status).toBe(405);
});

test("the diagnostics route describes the store", async () => {
  const { store, send } = await serve();
  await send("POST", configMaps, configMap("a"));
  expect((await send("GET", "/engenho/v1/diagnostics")).body).toMatchObject({
    name: store.name,
    capabilities: store.capabilities,
    diagnostics: { state: "open", counts: { resources: 1 } },
    hasLive: false,
  });
});

test("the live route reports readiness, and an error has the store's code", async () => {
  const { store } = await serve();
  const withLive = wrapBackend(store, {
    live: async (ref) => {
      await store.get(ref, "json");
      return { ref, ready: false, reason: "starting", object: {} };
    },
  });
  const { send } = await serve({}, withLive);
  await send("POST", configMaps, configMap("a"));
  const path = "/engenho/v1/live?kind=ConfigMap&namespace=default&name=";
  expect((await send("GET", `${path}a`)).body).toEqual({ ready: false, reason: "starting" });
  expect(await send("GET", `${path}b`)).toMatchObject({
    status: 404,
    body: { details: { storeCode: "not_found" } },
  });
});
