/** The capabilities that a mix derives from its parts, and the combinations that it rejects. */

import { type StoreBackend, wrapBackend } from "@engenho/sdk";
import { convertDiagnostics } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { mix } from "../src/index.ts";
import { failureOf, manifest, memory, scheduler } from "./support.ts";

/** A shared store with external writers. */
async function cluster(name: string): Promise<StoreBackend> {
  const store = await memory(name);
  const capabilities = { ...store.capabilities, externalWrites: true, sharing: "shared" } as const;
  return wrapBackend(store, { capabilities });
}

test("a field of a part that is not JSON costs only itself, and its warning names the part", async () => {
  const inner = await memory("odd");
  const odd = wrapBackend(inner, {
    diagnostics: () => ({
      ...inner.diagnostics(),
      position: 5n,
      stop: () => {},
      get size(): never {
        throw new Error("not connected");
      },
    }),
  });
  const routes = [{ kinds: ["Job"], backend: odd }];
  await using store = await mix({ routes, otherwise: await memory("rest") });
  expect(convertDiagnostics(store.diagnostics()).json).toMatchObject({
    parts: expect.arrayContaining([expect.objectContaining({ backend: "odd", position: "5" })]),
    warnings: [expect.stringMatching(/^odd: .*"size"/), expect.stringMatching(/^odd: .*"stop"/)],
  });
});

test("a mix declares the capabilities of its weakest part", async () => {
  const strong = await memory("strong", { durability: "process", sharing: "exclusive" });
  const weak = await memory("weak", {
    preconditions: ["create"],
    resume: false,
    maxBodyBytes: 2_000,
  });
  await using store = await mix({
    routes: [{ kinds: ["Job"], backend: weak }],
    otherwise: strong,
  });
  expect(store.capabilities).toMatchObject({
    durability: "none",
    sharing: "exclusive",
    preconditions: ["create"],
    resume: false,
    maxBodyBytes: 2_000,
    restore: "resumable",
    snapshot: "consistent",
    kinds: "any",
  });
  const { revision } = await store.apply("json", manifest("Pod", "one", "a"));
  const ifRevision = { ifRevision: revision };
  expect(
    await failureOf(store.apply("json", manifest("Pod", "one", "a"), ifRevision)),
  ).toMatchObject({ code: "unsupported", field: "ifRevision" });
});

test("with two shared parts, snapshots are per kind, or unsupported if a kind spans both", async () => {
  await using byKind = await mix({
    routes: [{ kinds: ["Job"], backend: await cluster("one") }],
    otherwise: await cluster("two"),
  });
  expect(byKind.capabilities).toMatchObject({ snapshot: "per-kind", reads: "linearizable" });
  await using byNamespace = await mix({
    routes: [{ namespaces: ["a"], backend: await cluster("one") }],
    otherwise: await cluster("two"),
  });
  expect(byNamespace.capabilities).toMatchObject({ snapshot: "none", reads: "read-your-writes" });
  expect(await failureOf(byNamespace.snapshot())).toMatchObject({ code: "unsupported" });
});

test("a part with a fixed list of kinds can be mixed with one that accepts any kind", async () => {
  const [jobs, rest] = [await scheduler(), await memory("rest")];
  await using store = await mix({
    defaultNamespace: "default",
    routes: [
      { kinds: ["Job"], backend: jobs },
      { kinds: ["Event"], backend: await memory("events") },
    ],
    otherwise: rest,
  });
  const { kinds } = store.capabilities;
  expect(kinds).toMatchObject([{ kind: "Job" }, { kind: "Event" }, { kind: "*" }]);
  for (const kind of ["Job", "Event", "Secret", "Node", "Widget"])
    await store.apply("json", manifest(kind, "one"));
  const placed = async (kind: string): Promise<string | undefined> =>
    (await store.list(kind, undefined, "json")).items[0]?.ref.namespace;
  expect(await Promise.all(["Job", "Event", "Secret"].map(placed))).toEqual(
    Array(3).fill("default"),
  );
  expect(await placed("Node")).toBeUndefined();
  expect([jobs, rest].map((part) => part.resourceCount())).toEqual([1, 3]);
});

test("a kind is rejected if it can be routed to a part that does not hold it", async () => {
  await using store = await mix({
    routes: [{ namespaces: ["a"], backend: await memory("pods", { kinds: [{ kind: "Pod" }] }) }],
    otherwise: await memory("rest"),
  });
  expect(store.capabilities.kinds).toMatchObject([{ kind: "Pod" }]);
  const other = await failureOf(store.apply("json", manifest("Secret", "one", "b")));
  expect(other).toMatchObject({ code: "invalid_reference", field: "kind" });
});

test.each([
  [
    "a route after a catch-all route",
    /^otherwise is never reached/,
    async () => [{ backend: await memory("all") }],
  ],
  [
    "a route that earlier routes cover",
    /^routes\[1\] is never reached/,
    async () => [
      { kinds: ["Job"], backend: await memory("one") },
      { kinds: ["Job"], namespaces: ["a"], backend: await memory("two") },
    ],
  ],
  [
    "an empty route",
    /^routes\[0\] is never reached/,
    async () => [{ kinds: [], backend: await memory("one") }],
  ],
  [
    "a shared part with a private part",
    /shared part .* cannot be mixed with a private one/,
    async () => [{ kinds: ["Job"], backend: await cluster("one") }],
  ],
] as const)("%s is rejected, and the parts are closed", async (_, message, makeRoutes) => {
  const routes = await makeRoutes();
  const otherwise = await memory("rest");
  await expect(mix({ routes, otherwise })).rejects.toThrow(message);
  const states = [...routes, { backend: otherwise }].map((one) => one.backend.diagnostics().state);
  expect(new Set(states)).toEqual(new Set(["closed"]));
});

test("a restore changes no part if another part cannot be restored", async () => {
  const [first, rest] = [await memory("first"), await memory("rest")];
  const otherwise = wrapBackend(rest, { capabilities: { ...rest.capabilities, restore: "none" } });
  await using store = await mix({ routes: [{ kinds: ["Pod"], backend: first }], otherwise });
  const empty = await store.snapshot();
  await store.apply("json", manifest("Pod", "kept", "a"));
  expect(await failureOf(store.restore(empty))).toMatchObject({ code: "unsupported" });
  expect(first.resourceCount()).toBe(1);
});
