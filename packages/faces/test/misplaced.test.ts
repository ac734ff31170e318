/** Opening a mix whose parts contain misplaced resources, with and without concurrent writers. */

import { type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { mix } from "../src/index.ts";
import { failureOf, manifest, memory } from "./support.ts";

const pod = { kind: "Pod", name: "one", namespace: "a" } as const;

test("a mix does not open if a part contains a kind that the mix cannot hold", async () => {
  const rest = await memory("rest");
  await rest.apply("json", manifest("Secret", "one", "b"));
  const pods = await memory("pods", { kinds: [{ kind: "Pod" }] });
  for (const misplaced of ["refuse", "move"] as const) {
    const keep = { close: async (): Promise<void> => {} };
    const routes = [{ namespaces: ["a"], backend: wrapBackend(pods, keep) }];
    const mixing = mix({ routes, otherwise: wrapBackend(rest, keep), misplaced });
    const refused = await failureOf(mixing);
    expect(refused).toMatchObject({ code: "conflict", verb: "open", outcome: "none" });
    expect(refused.message).toMatch(/Secret b\/one is in rest, but .*Secret/);
  }
  expect(rest.resourceCount()).toBe(1);
});

test("a resource stored without a namespace is moved into the default namespace", async () => {
  const rest = await memory("rest");
  await rest.apply("json", manifest("Pod", "one"));
  const keep = { close: async (): Promise<void> => {} };
  const team = await memory("team");
  const options = {
    defaultNamespace: "a",
    routes: [{ namespaces: ["a"], backend: wrapBackend(team, keep) }],
    otherwise: wrapBackend(rest, keep),
  };
  const refused = await failureOf(mix(options));
  expect(refused.message).toMatch(/Pod one is in rest, not Pod a\/one in team/);

  await using store = await mix({ ...options, misplaced: "move" });
  const [listed] = (await store.list("Pod", undefined, "json")).items;
  expect(listed?.ref).toEqual(pod);
  expect(await store.get({ kind: "Pod", name: "one" }, "json")).toEqual(listed);
  expect([rest, team].map((part) => part.resourceCount())).toEqual([0, 1]);
});

test("a move does not delete a resource that was modified concurrently", async () => {
  const from = await memory("from");
  await from.apply("json", manifest("Pod", "one", "a", 1));
  const remove: StoreBackend["delete"] = async (...args) => {
    await from.apply("json", manifest("Pod", "one", "a", 2));
    return from.delete(...args);
  };
  const mixing = mix({
    routes: [{ kinds: ["Pod"], backend: await memory("to") }],
    otherwise: wrapBackend(from, { delete: remove, close: async () => {} }),
    misplaced: "move",
  });
  expect(await failureOf(mixing)).toMatchObject({ code: "conflict" });
  expect((await from.get(pod, "json")).body).toEqual(manifest("Pod", "one", "a", 2));
});

test("a move does not overwrite a resource that was created concurrently", async () => {
  const [from, to] = [await memory("from"), await memory("to")];
  await from.apply("json", manifest("Pod", "one", "a", 1));
  const apply: StoreBackend["apply"] = async (...args) => {
    await to.apply("json", manifest("Pod", "one", "a", 2));
    return to.apply(...args);
  };
  const mixing = mix({
    routes: [{ kinds: ["Pod"], backend: wrapBackend(to, { apply, close: async () => {} }) }],
    otherwise: wrapBackend(from, { close: async () => {} }),
    misplaced: "move",
  });
  expect(await failureOf(mixing)).toMatchObject({ code: "conflict" });
  expect((await to.get(pod, "json")).body).toEqual(manifest("Pod", "one", "a", 2));
  expect(from.resourceCount()).toBe(1);
});

test("a move between two handles of one store deletes nothing", async () => {
  await using store = await memory("one");
  await store.apply("json", manifest("Pod", "one", "a"));
  const capabilities = { ...store.capabilities, sharing: "shared" } as const;
  const handle = () => wrapBackend(store, { capabilities, close: async () => {} });
  const routes = [{ kinds: ["Pod"], backend: handle() }];
  await expect(mix({ routes, otherwise: handle(), misplaced: "move" })).rejects.toThrow(
    "if they are one store",
  );
  expect(store.resourceCount()).toBe(1);
});

test("a retired store is emptied into the parts and closed", async () => {
  const old = await memory("old");
  await old.apply("json", manifest("Pod", "one", "a"));
  await using store = await mix({ routes: [], otherwise: await memory("rest"), retired: [old] });
  expect((await store.get(pod, "json")).ref).toEqual(pod);
  expect(old.diagnostics()).toMatchObject({ state: "closed", counts: { resources: 0 } });
});

test("a mix restores its own snapshot, although another part lacks a format", async () => {
  const rest = await memory("rest");
  await rest.apply("yaml", manifest("Pod", "one", "a"));
  const routes = [
    { kinds: ["Job"], backend: await memory("jobs", { formats: ["json", "native"] }) },
  ];
  await using store = await mix({ routes, otherwise: rest });
  const snapshot = await store.snapshot();
  await store.restore(snapshot);
  expect(await store.snapshot()).toEqual(snapshot);
});
