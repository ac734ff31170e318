/** Locking and time limits in a mix: unresponsive parts and overlapping calls. */

import { nextTurn, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { mix } from "../src/index.ts";
import { eventsOf, failureOf, manifest, memory, upToBookmark } from "./support.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

/** A mix that routes namespace `a` to this part, and everything else to memory. */
async function mixOf(part: StoreBackend): Promise<StoreBackend> {
  return mix({
    routes: [{ namespaces: ["a"], backend: part }],
    otherwise: await memory("rest"),
  });
}

test("a hung write makes a list time out, which unblocks later writes", async () => {
  const part = await memory("part");
  const { promise: answered, resolve: answer } = Promise.withResolvers<void>();
  const apply: StoreBackend["apply"] = (...args) => answered.then(() => part.apply(...args));
  await using store = await mixOf(wrapBackend(part, { apply }));
  const hung = store.apply("json", manifest("Pod", "hung", "a"));
  const listing = failureOf(store.list("Pod", undefined, "json"));
  const other = store.apply("json", manifest("Pod", "other", "b"));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await listing).toMatchObject({ code: "timeout", outcome: "none", retryable: true });
  await other;
  answer();
  await hung;
  expect((await store.list("Pod", undefined, "json")).items).toHaveLength(2);
});

test("a list that times out names the unresponsive part and unblocks writes", async () => {
  const list: StoreBackend["list"] = () => new Promise(() => {});
  await using store = await mixOf(wrapBackend(await memory("silent"), { list }));
  const listing = failureOf(store.list("Pod", undefined, "json"));
  const write = store.apply("json", manifest("Pod", "one", "b"));
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await listing).toMatchObject({ code: "timeout", verb: "list", outcome: "none" });
  expect((await listing).message).toMatch(/no answer from silent within/);
  await write;
});

test("close does not wait forever for an unresponsive part", async () => {
  const list: StoreBackend["list"] = () => new Promise(() => {});
  const store = await mixOf(wrapBackend(await memory("silent"), { list }));
  const listing = failureOf(store.list("Pod", undefined, "json"));
  const closing = store.close();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(store.diagnostics().state).toBe("closed");
  await closing;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await listing).toMatchObject({ code: "timeout" });
});

test("a restore that was accepted before close completes", async () => {
  const part = await memory("part");
  await part.apply("json", manifest("Pod", "one", "a"));
  const snapshot = await part.snapshot();
  await part.delete({ kind: "Pod", name: "one", namespace: "a" });
  const store = await mixOf(part);
  const restoring = store.restore(snapshot);
  await store.close();
  await restoring;
  expect(store.resourceCount()).toBe(1);
});

test("a restore that close cuts short has an unknown outcome", async () => {
  const part = await memory("part");
  const { promise: checked, resolve: answer } = Promise.withResolvers<readonly string[]>();
  const store = await mix({
    routes: [{ namespaces: ["a"], backend: await memory("first") }],
    otherwise: wrapBackend(part, { validateRestore: () => checked }),
  });
  const restoring = failureOf(store.restore(await part.snapshot()));
  const closing = store.close();
  await vi.advanceTimersByTimeAsync(10_000);
  await closing;
  answer([]);
  expect(await restoring).toMatchObject({ code: "closed", outcome: "unknown" });
});

test("overlapping restores cause one reset, and the last one wins", async () => {
  const part = await memory("part");
  const steps = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let count = 0;
  const restore: StoreBackend["restore"] = async (...args) => {
    await steps[count++]?.promise;
    return part.restore(...args);
  };
  // The part that answers at once is restored first.
  await using store = await mix({
    routes: [{ namespaces: ["b"], backend: await memory("first") }],
    otherwise: wrapBackend(part, { restore }),
  });
  const empty = await store.snapshot();
  await store.apply("json", manifest("Pod", "one", "a"));
  const full = await store.snapshot();
  const events = eventsOf(await store.watch("Pod", undefined, "json"));
  expect(await upToBookmark(events)).toEqual(["added one", "bookmark"]);

  const restored = [store.restore(empty), store.restore(full)];
  const seen = upToBookmark(events);
  steps[0]?.resolve();
  await restored[0];
  // Enough time for a faulty watch to reopen between the two restores.
  for (let turn = 0; turn < 10; turn++) await nextTurn();
  steps[1]?.resolve();
  await restored[1];
  expect(await seen).toEqual(["reset", "added one", "bookmark"]);
  await store.apply("json", manifest("Pod", "two", "a"));
  expect((await events.next()).value).toMatchObject({ type: "added" });
});

test("a part that throws synchronously does not block later lists", async () => {
  const apply = (): never => {
    throw new Error("broken");
  };
  await using store = await mixOf(wrapBackend(await memory("part"), { apply }));
  const failure = await failureOf(store.apply("json", manifest("Pod", "one", "a")));
  expect(failure).toMatchObject({ code: "internal" });
  const listing = store.list("Pod", undefined, "json");
  await vi.advanceTimersByTimeAsync(10_000);
  expect((await listing).items).toEqual([]);
});

test("writes keep their order around a restore that is not awaited", async () => {
  await using store = await mixOf(await memory("part"));
  const empty = await store.snapshot();
  await Promise.all([
    store.apply("json", manifest("Pod", "before", "b")),
    store.restore(empty),
    store.apply("json", manifest("Pod", "after", "b")),
  ]);
  const { items } = await store.list("Pod", undefined, "json");
  expect(items.map(({ ref }) => ref.name)).toEqual(["after"]);
});

test("later writes do not overtake a list that waits for an earlier one", async () => {
  await using store = await mixOf(await memory("part"));
  const [, { items }] = await Promise.all([
    store.apply("json", manifest("Pod", "before", "b")),
    store.list("Pod", undefined, "json"),
    store.apply("json", manifest("Pod", "after", "b")),
  ]);
  expect(items.map(({ ref }) => ref.name)).toEqual(["before"]);
  expect(vi.getTimerCount()).toBe(0);
});

test("aborting a list that has begun unblocks the write behind it", async () => {
  const begun = Promise.withResolvers<void>();
  const list: StoreBackend["list"] = () => new Promise(() => begun.resolve());
  await using store = await mixOf(wrapBackend(await memory("silent"), { list }));
  const controller = new AbortController();
  const before = store.apply("json", manifest("Pod", "before", "b"));
  const listing = failureOf(store.list("Pod", undefined, "json", { signal: controller.signal }));
  const after = store.apply("json", manifest("Pod", "after", "b"));
  await Promise.all([before, begun.promise]);
  controller.abort();
  expect(await listing).toMatchObject({ code: "aborted" });
  expect(await after).toMatchObject({ operation: "created" });
});

test("a list of one unresponsive part does not block writes to another", async () => {
  const list: StoreBackend["list"] = () => new Promise(() => {});
  await using store = await mixOf(wrapBackend(await memory("silent"), { list }));
  void store.list("Pod", "a", "json");
  await store.apply("json", manifest("Pod", "one", "b"));
  expect(store.resourceCount()).toBe(1);
});

test("close refuses later writes, and reports a part that fails to close", async () => {
  await using part = await memory("part");
  const close = (): Promise<void> => Promise.reject(new Error("the last flush failed"));
  const store = await mixOf(wrapBackend(part, { close }));
  const closing = failureOf(store.close());
  const late = await failureOf(store.apply("json", manifest("Pod", "late", "a")));
  expect(late).toMatchObject({ code: "closed" });
  expect(await closing).toMatchObject({ verb: "close" });
});
