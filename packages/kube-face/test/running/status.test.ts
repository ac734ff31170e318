/** The status of Pods that a backend runs. */

import { expect, onTestFinished, test, vi } from "vitest";
import { createKubeApi } from "../../src/index.ts";
import { withMetadata } from "../../src/values/json.ts";
import { pods, podSpec } from "../parity/client.ts";
import { watch } from "../support.ts";
import { serveRunner } from "./pod-runner.ts";

const pod = { metadata: { name: "a" }, spec: podSpec() };

test("a watch receives each new status, and the store keeps none of it", async () => {
  const { runner, store, face, client } = await serveRunner();
  const created = await client.ok("POST", pods, pod);
  const stored = await store.snapshot();
  const next = await watch(face, `${pods}?watch=true`);
  expect((await next()).object).toEqual(created);
  const calls = runner.liveCalls;
  // Other parts of the live view change with every call, and must cause no event.
  await expect.poll(() => runner.liveCalls, { timeout: 30_000 }).toBeGreaterThan(calls);
  runner.status = { phase: "Succeeded" };
  expect(await next()).toMatchObject({ type: "MODIFIED", object: { status: runner.status } });
  expect(await store.snapshot()).toEqual(stored);
});

test("a Pod is polled once a second however many watches it has, and not without one", async () => {
  const { runner, store, client } = await serveRunner();
  await client.ok("POST", pods, pod);
  await using api = await createKubeApi(store);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const callsIn = async (seconds: number): Promise<number> => {
    const before = runner.liveCalls;
    await vi.advanceTimersByTimeAsync(seconds * 1_000);
    return runner.liveCalls - before;
  };
  const watches = await Promise.all([1, 2, 3].map(() => api.fetch(`${pods}?watch=true`)));
  expect(await callsIn(5)).toBe(5);
  for (const { body } of watches) await body?.cancel();
  await callsIn(1);
  expect(await callsIn(5)).toBe(0);
});

test("a write conflicts with a newer manifest, but not with a newer status", async () => {
  const { runner, client } = await serveRunner();
  const read = await client.ok("POST", pods, pod);
  runner.status = { phase: "Running", podIP: "10.0.0.2" };
  const update = (app: string) =>
    client.send("PUT", `${pods}/a`, withMetadata(read, { labels: { app } }));
  expect(await update("one")).toMatchObject({ status: 200, body: { status: runner.status } });
  expect((await update("two")).status).toBe(409);
});
