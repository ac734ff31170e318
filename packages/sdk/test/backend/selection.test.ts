/** Label selectors, pagination, `kinds` and per-kind preconditions. */

import {
  createInMemoryBackend,
  encodeEnvelope,
  type ListOptions,
  type StoreBackend,
} from "@engenho/sdk";
import { traceBackend } from "@engenho/sdk/tracing";
import { expect, test } from "vitest";
import { failure } from "./support.ts";

const manifest = (name: string, labels = "{}", kind = "Pod") =>
  Buffer.from(`apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}, labels: ${labels}}\n`);

async function filled() {
  const store = await createInMemoryBackend();
  await store.apply("yaml", manifest("a", '{app: web, example.com/size: "3"}'));
  await store.apply("yaml", manifest("b", '{app: api, example.com/size: "10"}'));
  await store.apply("yaml", manifest("c", '{app: ""}'));
  const unreadable = { format: "json", payload: Buffer.from("{") };
  await store.apply("native", encodeEnvelope({ ref: { kind: "Pod", name: "d" }, ...unreadable }));
  return store;
}

async function names(store: StoreBackend, options: ListOptions) {
  const { items, more } = await store.list("Pod", undefined, "native", options);
  return items.map(({ ref }) => ref.name).join("") + (more === true ? "+" : "");
}

test.each([
  ["", "abcd"],
  ["app=web", "a"],
  [" app == web ", "a"],
  ["app=", "c"],
  ["app!=web", "bcd"],
  ["app", "abc"],
  ["!app", "d"],
  ["app in (web, api),app!=api", "a"],
  ["app notin(web,api)", "cd"],
  ["example.com/size>3", "b"],
  ["example.com/size<10", "a"],
  ["constructor", ""],
])("the selector %j gives %j", async (labelSelector, expected) => {
  await using store = await filled();
  expect(await names(store, { labelSelector })).toBe(expected);
});

test.each([
  ...["app=web,", "app: web", "app in (a b)", "app in (a", "=web"].map((labelSelector) => ({
    labelSelector,
  })),
  { limit: 0 },
  { after: "a" as never },
])("%j is a TypeError", async (options) => {
  await using store = await filled();
  await expect(names(store, options)).rejects.toThrow(TypeError);
});

test("a manifest that cannot be translated has its labels", async () => {
  await using store = await filled();
  await store.apply("yaml", Buffer.concat([manifest("e", "{app: web}"), Buffer.from("x: .inf")]));
  expect(await names(store, { labelSelector: "app=web" })).toBe("ae");
  expect(await names(store, { labelSelector: "!app" })).toBe("d");
});

test("pagination continues after an item that was deleted or relabelled", async () => {
  await using store = await filled();
  const after = { kind: "Pod", name: "b" };
  expect(await names(store, { labelSelector: "app", limit: 2 })).toBe("ab+");
  expect(await names(store, { labelSelector: "app", limit: 1, after })).toBe("c");
  await store.delete(after);
  await store.apply("yaml", manifest("d", "{app: new}"));
  expect(await names(store, { labelSelector: "app", limit: 2, after })).toBe("cd");
});

test("kinds are those that have resources", async () => {
  const store = traceBackend(await filled());
  const { ref } = await store.apply("yaml", manifest("a", "{}", "Node"));
  expect(await store.kinds?.()).toEqual(["Node", "Pod"]);
  await store.delete(ref);
  expect(await store.kinds?.()).toEqual(["Pod"]);
  await store.close();
  await expect(store.kinds?.()).rejects.toMatchObject({ code: "closed" });
});

test("a kind's preconditions override the backend's", async () => {
  await using store = await createInMemoryBackend({
    capabilities: {
      preconditions: ["create"],
      kinds: [{ kind: "Pod", preconditions: ["delete"] }, { kind: "*" }],
    },
  });
  const absent = { ifRevision: "absent" } as const;
  expect((await failure(store.apply("yaml", manifest("a"), absent))).code).toBe("unsupported");
  const pod = await store.apply("yaml", manifest("a"));
  await store.delete(pod.ref, { ifRevision: pod.revision });
  const { ref, revision } = await store.apply("yaml", manifest("a", "{}", "Node"), absent);
  expect((await failure(store.delete(ref, { ifRevision: revision }))).code).toBe("unsupported");
});
