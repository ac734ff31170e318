/** `wrapBackend` forwards whatever it is not given. */

import { runInThisContext } from "node:vm";
import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, ref } from "../backend/support.ts";

test("members without an override reach the backend", async () => {
  await using inner = await createInMemoryBackend();
  const store = wrapBackend(inner, { name: "outer", resourceCount: () => 7 });
  await store.apply("native", body("a"));
  expect((await inner.get(ref("a"), "native")).body).toEqual(body("a"));
  expect([store.name, store.resourceCount()]).toEqual(["outer", 7]);
  expect(store.capabilities).toBe(inner.capabilities);
  expect(await store.kinds?.()).toEqual(["Job"]);
});

test("optional methods can be added and removed, and missing ones stay missing", async () => {
  await using inner = await createInMemoryBackend();
  const store = wrapBackend(inner, { kinds: undefined, apiResources: async () => [] });
  expect(["kinds", "apiResources", "validate", "live"].filter((name) => name in store)).toEqual([
    "apiResources",
    "validate",
  ]);
});

test("`await using` calls an overridden close", async () => {
  const inner = await createInMemoryBackend();
  const calls: string[] = [];
  {
    await using _ = wrapBackend(inner, {
      close: () => inner.close().then(() => void calls.push("closed")),
    });
  }
  expect(calls).toEqual(["closed"]);
});

test("an instance of a class keeps its `this`, and its getters stay live", async () => {
  class Counting implements Partial<StoreBackend> {
    #calls = 0;
    get name(): string {
      return `called ${this.#calls} times`;
    }
    resourceCount(): number {
      return ++this.#calls;
    }
  }
  await using store = wrapBackend(await createInMemoryBackend(), new Counting());
  store.resourceCount();
  expect(store.name).toBe("called 1 times");
});

test("a promise of a backend is refused at once", () => {
  expect(() => wrapBackend(createInMemoryBackend() as never, {})).toThrow(
    /apply must be a function/,
  );
});

test("Node's own `await using` closes a wrapper that has no close of its own", async () => {
  const store = await createInMemoryBackend();
  // The test's compiler would replace the syntax with a helper.
  const use = runInThisContext("async (wrapper) => { await using _ = wrapper; }");
  await use(wrapBackend(store, {}));
  expect(store.diagnostics().state).toBe("closed");
});
