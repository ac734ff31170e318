/** Health checks, metrics and the lifetime of Events. */

import { expect, onTestFinished, test, vi } from "vitest";
import { configMap, configMaps, manifest, serve } from "./support.ts";

function event(name: string, fields: object = {}): Uint8Array {
  return manifest({ apiVersion: "v1", kind: "Event", metadata: { name }, ...fields });
}

test("metrics count requests by verb and resource, and unknown paths add no labels", async () => {
  const { face, send } = await serve();
  await send("POST", configMaps, configMap("a"));
  await send("GET", configMaps);
  for (const path of ["/readyz/nonsense", "/api/v1/nonsense"]) await fetch(`${face.url}${path}`);
  const lines = (await (await fetch(`${face.url}/metrics`)).text()).split("\n");
  expect(lines.filter((line) => /^engenho_(?:requests|store)_/.test(line))).toEqual([
    'engenho_requests_total{verb="POST",resource="configmaps",code="201"} 1',
    'engenho_requests_total{verb="LIST",resource="configmaps",code="200"} 1',
    'engenho_requests_total{verb="GET",resource="",code="404"} 2',
    "engenho_store_up 1",
    "engenho_store_resources 1",
    "engenho_store_damaged_entries 0",
    "engenho_store_problems 0",
    "engenho_store_rollbacks_total 0",
  ]);
});

test("/openapi/v2 is a document for clients that ask for JSON", async () => {
  expect((await (await serve()).send("GET", "/openapi/v2")).body).toMatchObject({ swagger: "2.0" });
});

test("an Event expires after its last occurrence, and one with a finalizer stays", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const { store } = await serve({ eventTtlMs: 3_600_000 });
  const old = { eventTime: "2020-01-01T00:00:00.000000Z" };
  await store.apply("json", event("old", old));
  await store.apply(
    "json",
    event("held", { ...old, metadata: { name: "held", finalizers: ["a/b"] } }),
  );
  const series = { lastObservedTime: new Date().toISOString() };
  await store.apply("json", event("recurring", { ...old, series }));
  await store.apply("json", event("undated"));
  await vi.advanceTimersByTimeAsync(10_000);
  await vi.waitUntil(() => store.resourceCount() < 4, { timeout: 60_000, interval: 100 });
  await vi.advanceTimersByTimeAsync(60_000);
  const { items } = await store.list("Event", undefined, "json");
  expect(items.map(({ ref }) => ref.name)).toEqual(["held", "recurring", "undated"]);
});

test("without a lifetime, Events are kept, and a pile of them is reported once", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const log = vi.fn<(line: string) => void>();
  const { store } = await serve({ log });
  for (let index = 0; index < 1_000; index++) await store.apply("json", event(`e${index}`));
  await vi.waitUntil(() => log.mock.calls.length > 0, { timeout: 60_000, interval: 100 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(log.mock.calls).toEqual([[expect.stringContaining("--event-ttl")]]);
  expect(store.resourceCount()).toBe(1_000);
});
