/** Requests do not hang after the store or the API is closed. */

import { createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { createKubeApi } from "../src/index.ts";
import { configMaps } from "./support.ts";

test("a kind that is first requested after the store was closed gives 503", async () => {
  const store = await createInMemoryBackend();
  await using api = await createKubeApi(store);
  await store.close();
  expect((await api.fetch(configMaps)).status).toBe(503);
  expect((await api.fetch(configMaps)).status).toBe(503);
});

test("closing the API ends in-process watches", async () => {
  await using store = await createInMemoryBackend();
  const api = await createKubeApi(store);
  const watch = await api.fetch(`${configMaps}?watch=true`);
  await Promise.all([expect(watch.text()).rejects.toThrow("aborted"), api.close()]);
});

test("send returns what fetch does, and closing the API ends its wait for a watch", async () => {
  await using store = await createInMemoryBackend();
  const api = await createKubeApi(store);
  const watch = api.send(`${configMaps}?watch=true`);
  const path = "/api/v1/endpoints";
  const response = await api.fetch(path);
  expect(await api.send(path)).toEqual({
    status: 200,
    warnings: [response.headers.get("warning")],
    text: await response.text(),
  });
  await api.send(configMaps);
  await Promise.all([expect(watch).rejects.toThrow("Premature close"), api.close()]);
});
