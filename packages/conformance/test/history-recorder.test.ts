/** Recording histories of failing stores: an error is recorded according to its outcome. */

import { BackendError, createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { checkWatches, HistoryRecorder } from "../src/index.ts";

const ref = { kind: "ConfigMap", namespace: "default", name: "a" };

test.each([
  ["none", "refused"],
  ["unknown", "unknown"],
] as const)("a write that fails with outcome %s is %s", async (outcome, type) => {
  await using correct = await createInMemoryBackend();
  const apply = async (): Promise<never> => {
    throw new BackendError("unavailable", "away", { outcome });
  };
  const backend = wrapBackend(correct, { apply });
  const recorder = new HistoryRecorder({ trouble: "told" });
  expect(await recorder.write(1, backend, { ref, value: "v1" })).toEqual({ type });
  expect(recorder.history).toMatchObject([{ result: { type } }]);
  await expect(new HistoryRecorder().write(1, backend, { ref, value: "v1" })).rejects.toThrow(
    "away",
  );
});

test("a read that fails is left out", async () => {
  await using correct = await createInMemoryBackend();
  const get = async (): Promise<never> => {
    throw new BackendError("unavailable", "away");
  };
  const backend = wrapBackend(correct, { get });
  const recorder = new HistoryRecorder({ trouble: "told" });
  expect(await recorder.get(1, backend, ref)).toEqual({ type: "unknown" });
  expect(recorder.history).toEqual([]);
});

test("logical times fall between calls and returns", async () => {
  await using backend = await createInMemoryBackend();
  const recorder = new HistoryRecorder();
  const before = recorder.moment();
  await recorder.write(1, backend, { ref, value: "v1" });
  const after = recorder.moment();
  const [write] = recorder.history;
  expect([before, write?.call, write?.return, after]).toEqual([1, 2, 3, 4]);
});

test("watch events are recorded in the history's terms", async () => {
  await using backend = await createInMemoryBackend();
  const recorder = new HistoryRecorder();
  const result = await recorder.write(1, backend, { ref, value: "v1" });
  const events = [];
  for await (const event of await backend.watch(ref.kind, undefined, "yaml")) {
    events.push(recorder.observe(backend, event));
    if (event.type === "bookmark") break;
  }
  const revision = "revision" in result ? (result.revision ?? "") : "";
  const shown = { resource: recorder.history[0]?.resource ?? "", body: "v1", revision };
  expect(events).toMatchObject([
    { type: "added", ...shown, at: 3 },
    { type: "bookmark", at: 4 },
  ]);
  const watch = { name: "one", events, final: [shown] };
  expect(checkWatches(recorder.history, [watch])).toEqual({ verdict: "ok", events: 2 });
});

test("in the settled history, the next write of its resource ends an unknown write", async () => {
  await using correct = await createInMemoryBackend();
  const apply = async (): Promise<never> => {
    throw new BackendError("unavailable", "away", { outcome: "unknown" });
  };
  const recorder = new HistoryRecorder({ trouble: "told" });
  await recorder.write(1, wrapBackend(correct, { apply }), { ref, value: "v1" });
  await recorder.write(2, correct, { ref: { ...ref, name: "other" }, value: "v2" });
  expect(recorder.settledHistory).toEqual(recorder.history);
  await recorder.write(2, correct, { ref, value: "v3" });
  expect(recorder.settledHistory[0]?.return).toBe(recorder.history[2]?.return);
});

test("a snapshot is recorded as a get of each resource", async () => {
  await using backend = await createInMemoryBackend();
  const recorder = new HistoryRecorder();
  await recorder.write(1, backend, { ref, value: "v1" });
  await recorder.snapshot(2, backend, [ref, { ...ref, name: "absent" }]);
  expect(recorder.history.slice(1)).toMatchObject([
    { client: 2, input: { verb: "get" }, result: { type: "found", body: "v1" } },
    { client: 2, input: { verb: "get" }, result: { type: "not_found" } },
  ]);
});
