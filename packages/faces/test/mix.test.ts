/** Behaviour specific to mixes: routing, restores across parts, and the loss of a part. */

import {
  BackendError,
  createInMemoryBackend,
  nextTurn,
  type StoreBackend,
  type WatchEvent,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { mix } from "../src/index.ts";
import { eventsOf, failureOf, manifest, memory, scheduler, upToBookmark } from "./support.ts";

test("each resource is stored by the first matching route", async () => {
  const [jobs, team, rest] = [await memory("jobs"), await memory("team"), await memory("rest")];
  await using store = await mix({
    routes: [
      { kinds: ["Job"], backend: jobs },
      { namespaces: ["team-a"], backend: team },
    ],
    otherwise: rest,
  });
  for (const [kind, namespace] of [
    ["Job", "team-a"],
    ["Pod", "team-a"],
    ["Pod", "team-b"],
    ["Node", undefined],
  ] as const)
    await store.apply("json", manifest(kind, "one", namespace));
  expect([jobs, team, rest].map((part) => part.resourceCount())).toEqual([1, 1, 2]);
  const { items } = await store.list("Pod", undefined, "json");
  expect(items.map(({ ref }) => ref.namespace)).toEqual(["team-a", "team-b"]);
  expect(store.resourceCount()).toBe(4);
});

test("a default namespace is filled in before routing", async () => {
  const team = await memory("team");
  await using store = await mix({
    defaultNamespace: "team-a",
    routes: [{ namespaces: ["team-a"], backend: team }],
    otherwise: await memory("rest"),
  });
  const { ref } = await store.apply("yaml", manifest("Pod", "one"));
  expect(ref.namespace).toBe("team-a");
  expect(store.capabilities.implicitNamespace).toBe("team-a");
  expect(team.resourceCount()).toBe(1);
  await expect(store.get({ kind: "Pod", name: "one" }, "yaml")).resolves.toMatchObject({ ref });
});

test("a closed part is unavailable, and the other parts keep working", async () => {
  const lost = await memory("lost");
  await using store = await mix({
    routes: [{ namespaces: ["team-a"], backend: lost }],
    otherwise: await memory("rest"),
  });
  await store.apply("json", manifest("Pod", "one", "team-a"));
  await store.apply("json", manifest("Pod", "two", "team-b"));
  const watch = eventsOf(await store.watch("Pod", undefined, "json"));
  expect(await upToBookmark(watch)).toEqual(["added one", "added two", "bookmark"]);
  const next = failureOf(watch.next());
  await lost.close();
  expect(await next).toMatchObject({ code: "unavailable", backend: "mix" });
  expect((await next).message).toContain("lost");
  const gone = await failureOf(
    store.get({ kind: "Pod", name: "one", namespace: "team-a" }, "json"),
  );
  expect(gone).toMatchObject({ code: "unavailable", retryable: false });
  expect(gone.message).toMatch(/mix: lost: get/);
  await expect(failureOf(store.list("Pod", undefined, "json"))).resolves.toBeDefined();
  const { items } = await store.list("Pod", "team-b", "json");
  expect(items).toHaveLength(1);
  await store.apply("json", manifest("Pod", "three", "team-b"));
  expect(store.diagnostics().state).toBe("open");
  expect(store.subscriberCount()).toBe(0);
});

test("a watch fails if it cannot be reopened after a reset", async () => {
  const part = await memory("part");
  let isAway = false;
  const watch: StoreBackend["watch"] = (...args) =>
    isAway ? Promise.reject(new BackendError("unavailable", "away")) : part.watch(...args);
  await using store = await mix({
    routes: [{ namespaces: ["team-a"], backend: wrapBackend(part, { watch }) }],
    otherwise: await memory("rest"),
  });
  const events = eventsOf(await store.watch("Pod", undefined, "json"));
  expect(await upToBookmark(events)).toEqual(["bookmark"]);
  isAway = true;
  await store.restore(await store.snapshot());
  expect((await events.next()).value).toMatchObject({ type: "reset" });
  expect(await failureOf(events.next())).toMatchObject({ code: "unavailable" });
});

test("after a change of routes, misplaced resources are reported or moved", async () => {
  const [one, other] = [await memory("one"), await memory("other")];
  // These parts ignore close, so that their content persists as a directory's would.
  const kept = [one, other].map((part) => wrapBackend(part, { close: async () => {} }));
  const [first, second] = kept as [StoreBackend, StoreBackend];
  const before = await mix({ routes: [{ kinds: ["Job"], backend: first }], otherwise: second });
  await before.apply("json", manifest("Job", "job", "a"));
  await before.apply("json", manifest("Pod", "pod", "a"));
  const { cursor } = await before.list("Pod", undefined, "json");
  await before.close();

  const routes = [{ kinds: ["Pod"], backend: first }];
  const refused = await failureOf(mix({ routes, otherwise: second }));
  expect(refused).toMatchObject({ code: "conflict", verb: "open", outcome: "none" });
  expect(refused.message).toMatch(
    /Job a\/job is in one, not other.*Pod a\/pod is in other, not one/,
  );

  await using after = await mix({ routes, otherwise: second, misplaced: "move" });
  expect((await one.list("Pod", undefined, "json")).items).toHaveLength(1);
  expect((await other.list("Job", undefined, "json")).items).toHaveLength(1);
  expect(after.resourceCount()).toBe(2);
  const events = eventsOf(await after.watch("Pod", undefined, "json", { since: cursor }));
  expect(await upToBookmark(events)).toEqual(["reset", "added pod", "bookmark"]);
});

test("a move changes nothing if the target has different content", async () => {
  const [one, other] = [await memory("one"), await memory("other")];
  await one.apply("json", manifest("Pod", "pod", "a", 1));
  await other.apply("json", manifest("Pod", "pod", "a", 2));
  const keep = { close: async (): Promise<void> => {} };
  const mixing = mix({
    routes: [{ kinds: ["Job"], backend: wrapBackend(one, keep) }],
    otherwise: wrapBackend(other, keep),
    misplaced: "move",
  });
  expect(await failureOf(mixing)).toMatchObject({ code: "conflict", verb: "open" });
  expect([one.resourceCount(), other.resourceCount()]).toEqual([1, 1]);
});

test("a restore stops at the first part that fails, and can be repeated", async () => {
  const source = await createInMemoryBackend();
  for (const namespace of ["team-a", "team-b"])
    await source.apply("json", manifest("Pod", "one", namespace));
  const snapshot = await source.snapshot();
  const away = new Set(["first", "last"]);
  const part = async (name: string): Promise<StoreBackend> => {
    const store = await memory(name);
    const restore: StoreBackend["restore"] = (...args) =>
      away.has(name)
        ? Promise.reject(new BackendError("unavailable", "away", { outcome: "none" }))
        : store.restore(...args);
    return wrapBackend(store, { restore });
  };
  await using store = await mix({
    routes: [{ namespaces: ["team-a"], backend: await part("first") }],
    otherwise: await part("last"),
  });
  const failed = { code: "unavailable", retryable: true };
  expect(await failureOf(store.restore(snapshot))).toMatchObject({ ...failed, outcome: "none" });
  away.delete("first");
  expect(await failureOf(store.restore(snapshot))).toMatchObject({
    ...failed,
    outcome: "unknown",
    reason: expect.stringContaining("1 of 2 parts restored"),
  });
  away.delete("last");
  await store.restore(snapshot);
  expect(await store.snapshot()).toEqual(snapshot);
});

test("a part with a fixed list of kinds is restored first, so its failure leaves the others unchanged", async () => {
  const jobs = await scheduler();
  const restore: StoreBackend["restore"] = async () => {
    throw new BackendError("invalid_manifest", "the scheduler rejects it");
  };
  await using store = await mix({
    routes: [
      { kinds: ["Event"], backend: await memory("events") },
      { kinds: ["Job"], backend: wrapBackend(jobs, { restore }) },
    ],
    otherwise: await memory("rest"),
  });
  const empty = await store.snapshot();
  for (const kind of ["Event", "Pod"]) await store.apply("json", manifest(kind, "one", "a"));
  expect(await failureOf(store.restore(empty))).toMatchObject({
    code: "invalid_manifest",
    outcome: "none",
  });
  expect(store.resourceCount()).toBe(2);
});

test("the error for a corrupt snapshot names the mix once", async () => {
  await using store = await mix({ routes: [], otherwise: await memory("rest") });
  const { message } = await failureOf(store.restore(new Uint8Array([1])));
  expect(message).toMatch(/^\[corrupt\] mix: restore: /);
});

test("bookmarks do not make a slow reader fall behind", async () => {
  const part = await memory("part");
  const { promise: isRead, resolve: read } = Promise.withResolvers<void>();
  const watch: StoreBackend["watch"] = async (...args) => {
    const events = await part.watch(...args);
    async function* withBookmarks(): AsyncGenerator<WatchEvent, undefined> {
      for await (const event of events) {
        yield event;
        if (event.type !== "added") continue;
        const { cursor } = event;
        for (let count = 0; count < 3; count++) yield { type: "bookmark", cursor };
        read();
      }
      read();
      return undefined;
    }
    const extra = withBookmarks();
    return Object.assign(extra, {
      close: () => events.close(),
      [Symbol.asyncDispose]: () => events.close(),
    });
  };
  await using store = await mix({ routes: [], otherwise: wrapBackend(part, { watch }) });
  const events = eventsOf(await store.watch("Pod", undefined, "json", { bufferLimit: 1 }));
  expect(await upToBookmark(events)).toEqual(["bookmark"]);
  await store.apply("json", manifest("Pod", "one", "a"));
  await isRead;
  expect(await upToBookmark(events)).toEqual(["added one", "bookmark"]);
});

test("an event from before another part's reset is not delivered after the reset", async () => {
  const parts = [await memory("part"), await memory("rest")] as const;
  await parts[1].apply("json", manifest("Pod", "one", "b"));
  const resource = await parts[1].get({ kind: "Pod", namespace: "b", name: "one" }, "json");
  const extra = parts.map(() => Promise.withResolvers<WatchEvent>());
  let opened = 0;
  const backends = parts.map((part, index) => {
    const watch: StoreBackend["watch"] = async (...args) => {
      const isFirst = opened++ < parts.length;
      const events = await part.watch(...args);
      async function* withExtraEvent(): AsyncGenerator<WatchEvent, undefined> {
        for await (const event of events) {
          yield event;
          if (isFirst && event.type === "bookmark") yield (await extra[index]?.promise) ?? event;
        }
        return undefined;
      }
      const close = () => events.close();
      return Object.assign(withExtraEvent(), { close, [Symbol.asyncDispose]: close });
    };
    return wrapBackend(part, { watch });
  });
  const [backend, otherwise] = backends as [StoreBackend, StoreBackend];
  await using store = await mix({ routes: [{ namespaces: ["a"], backend }], otherwise });
  const { cursor } = await parts[1].list("Pod", undefined, "json");
  const events = eventsOf(await store.watch("Pod", undefined, "json"));
  expect(await upToBookmark(events)).toEqual(["added one", "bookmark"]);
  const next = events.next();
  await nextTurn();
  extra[0]?.resolve({ type: "reset", reason: "tried" });
  extra[1]?.resolve({ type: "deleted", resource, cursor });
  expect((await next).value).toMatchObject({ type: "reset" });
  expect(await upToBookmark(events)).toEqual(["added one", "bookmark"]);
});

test("a resource written directly to the wrong part is not shown", async () => {
  const jobs = await memory("jobs");
  await using store = await mix({
    routes: [{ kinds: ["Job"], namespaces: ["a"], backend: jobs }],
    otherwise: await memory("rest"),
  });
  const events = eventsOf(await store.watch("Job", undefined, "json"));
  expect(await upToBookmark(events)).toEqual(["bookmark"]);
  await jobs.apply("json", manifest("Job", "stray", "b"));
  await store.apply("json", manifest("Job", "own", "a"));
  expect((await events.next()).value).toMatchObject({ resource: { ref: { name: "own" } } });
  expect((await store.list("Job", undefined, "json")).items).toHaveLength(1);
});

test("a write that waits for a read of several parts can be aborted", async () => {
  const slow = await memory("slow");
  const { promise: isRead, resolve: read } = Promise.withResolvers<void>();
  const list: StoreBackend["list"] = (...args) => isRead.then(() => slow.list(...args));
  await using store = await mix({
    routes: [{ namespaces: ["a"], backend: wrapBackend(slow, { list }) }],
    otherwise: await memory("rest"),
  });
  const listing = store.list("Pod", undefined, "json");
  const { signal, abort } = abortable();
  const given = failureOf(store.apply("json", manifest("Pod", "given-up", "b"), { signal }));
  const kept = store.apply("json", manifest("Pod", "kept", "b"));
  abort();
  expect(await given).toMatchObject({ code: "aborted", outcome: "none" });
  read();
  expect((await listing).items).toEqual([]);
  await kept;
  expect(store.resourceCount()).toBe(1);
});

test("ready is null for a resource whose part has no live state", async () => {
  const running = await memory("running");
  const live: NonNullable<StoreBackend["live"]> = async (ref) => ({
    ref,
    ready: true,
    reason: null,
    object: { state: "active" },
  });
  await using store = await mix({
    routes: [{ kinds: ["Pod"], backend: wrapBackend(running, { live }) }],
    otherwise: await memory("rest"),
  });
  await store.apply("json", manifest("Pod", "one", "a"));
  await store.apply("json", manifest("ConfigMap", "one", "a"));
  const readyOf = async (kind: string, name = "one"): Promise<boolean | null | undefined> =>
    (await store.live?.({ kind, name, namespace: "a" }))?.ready;
  expect(await readyOf("Pod")).toBe(true);
  expect(await readyOf("ConfigMap")).toBeNull();
  expect(await failureOf(readyOf("ConfigMap", "none"))).toMatchObject({ code: "not_found" });
});

function abortable(): { readonly signal: AbortSignal; readonly abort: () => void } {
  const controller = new AbortController();
  return { signal: controller.signal, abort: () => controller.abort() };
}
