/** A watch sends the current state, then every change from any client. */

import { IncomingMessage, ServerResponse } from "node:http";
import { Socket } from "node:net";
import { Writable } from "node:stream";
import { BackendError, createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { SortedMap } from "../src/cache/sorted-map.ts";
import { watchObjects } from "../src/http/watch-objects.ts";
import { builtInKind } from "../src/kinds/built-in-kinds.ts";
import { ObjectStore } from "../src/resources/object-store.ts";
import { at, textAt } from "../src/values/read.ts";
import { configMap, configMaps, watch, manifest, serve, type WatchedEvent } from "./support.ts";

const summary = ({ type, object }: WatchedEvent): unknown[] => [
  type,
  at(object, "metadata", "name"),
];

test("a watch sends the state, a bookmark, then direct writes to the store", async () => {
  const { face, store } = await serve();
  await store.apply("json", manifest(configMap("a")));
  const next = await watch(face, `${configMaps}?watch=true&sendInitialEvents=true`);
  expect(summary(await next())).toEqual(["ADDED", "a"]);
  expect(await next()).toMatchObject({
    type: "BOOKMARK",
    object: { metadata: { annotations: { "k8s.io/initial-events-end": "true" } } },
  });
  await store.apply("json", manifest(configMap("b")));
  await store.apply("json", manifest(configMap("b", { n: "2" })));
  await store.delete({ kind: "ConfigMap", name: "a" });
  expect(summary(await next())).toEqual(["ADDED", "b"]);
  expect(summary(await next())).toEqual(["MODIFIED", "b"]);
  expect(summary(await next())).toEqual(["DELETED", "a"]);
});

test("a watch resumes from a list's resourceVersion", async () => {
  const { face, send } = await serve();
  await send("POST", configMaps, configMap("a"));
  const { body } = await send("GET", configMaps);
  await send("POST", configMaps, configMap("b"));
  const version = textAt(body, "metadata", "resourceVersion");
  const next = await watch(face, `${configMaps}?watch=true&resourceVersion=${version}`);
  expect(summary(await next())).toEqual(["ADDED", "b"]);
});

test.each([
  ["an earlier face", 5],
  ["a face whose clock is ahead", Number.MAX_SAFE_INTEGER],
])("a resourceVersion of %s has expired", async (_, version) => {
  const { face } = await serve();
  const next = await watch(face, `${configMaps}?watch=true&resourceVersion=${version}`);
  expect(await next()).toMatchObject({ type: "ERROR", object: { code: 410, reason: "Expired" } });
});

test("an object that stops matching the selector is reported as deleted", async () => {
  const { face, send } = await serve();
  const labelled = { ...configMap("a"), metadata: { name: "a", labels: { app: "web" } } };
  await send("POST", configMaps, labelled);
  const next = await watch(face, `${configMaps}?watch=true&labelSelector=app%3Dweb`);
  expect(summary(await next())).toEqual(["ADDED", "a"]);
  const change = { metadata: { labels: { app: "api" } } };
  await send("PATCH", `${configMaps}/a`, change, "application/merge-patch+json");
  expect(summary(await next())).toEqual(["DELETED", "a"]);
});

test("a kind that could not be read at first can be read later", async () => {
  await using store = await createInMemoryBackend();
  let failures = 1;
  const flaky = wrapBackend(store, {
    watch: (...args) =>
      args[0] === "ConfigMap" && failures-- > 0
        ? Promise.reject(new BackendError("unavailable", "the system is down"))
        : store.watch(...args),
  });
  const { send } = await serve({}, flaky);
  expect((await send("GET", configMaps)).status).toBe(503);
  expect((await send("GET", configMaps)).status).toBe(200);
});

/** A watch of `size` objects. By default its client reads nothing. */
async function watchUnread(
  size: number,
  response: Writable = new ServerResponse(new IncomingMessage(new Socket())),
  text = "x".repeat(1024 * 1024),
) {
  const backend = await createInMemoryBackend({ defaultNamespace: "default" });
  const store = new ObjectStore(backend, { requiresNamespaces: false, keepsUids: false });
  const kind = builtInKind("ConfigMap");
  const cache = await store.cacheOf(kind);
  await backend.apply("json", manifest(configMap("a", { text })));
  const object = await vi.waitUntil(() => cache.get({ namespace: "default", name: "a" }));
  const copies = new Map(Array.from({ length: size }, (_, index) => [`${index}`, object]));
  vi.spyOn(cache, "current", "get").mockReturnValue(SortedMap.from(copies));
  onTestFinished(async () => {
    response.emit("close");
    await store.close();
    await backend.close();
  });
  const rendering = { kind, form: "object", include: null } as const;
  const range = { from: "", to: undefined };
  const selection = { range, isInScope: () => true, matches: () => true, hasSelectors: false };
  const request = { query: new URLSearchParams(), rendering, selection, isPolled: false };
  watchObjects(cache, request, response);
  return {
    response,
    change: () => backend.delete({ kind: "ConfigMap", name: "a" }),
    cache,
    backend,
  };
}

test("an ended watch writes nothing more while its client is still reading", async () => {
  const { response, change, cache } = await watchUnread(1);
  const failed = vi.fn<() => void>();
  response.on("error", failed).end();
  await change();
  await expect.poll(() => cache.get({ namespace: "default", name: "a" })).toBeUndefined();
  await new Promise(setImmediate);
  expect(failed).not.toHaveBeenCalled();
});

test("the initial state does not count towards the buffer limit", async () => {
  const { response } = await watchUnread(70);
  expect(response.destroyed).toBe(false);
});

test("a client that keeps up gets a large state of a busy kind, and one that stalls is cut off", async () => {
  const unread: (() => void)[] = [];
  const output = new Writable({ write: (_line, _encoding, done) => void unread.push(done) });
  const text = "x".repeat(1024 * 1024);
  const { backend, cache } = await watchUnread(70, output, text);
  const write = async (n: number): Promise<void> => {
    await backend.apply("json", manifest(configMap("a", { text, n: String(n) })));
    await cache.catchUp();
  };
  for (let n = 0; n < 70; n++) {
    await write(n);
    expect(output.destroyed).toBe(false);
    while (unread.length === 0) await new Promise(setImmediate);
    unread.shift()?.();
  }
  for (let n = 0; n < 66; n++) await write(n);
  expect(output.destroyed).toBe(true);
});

test("the initial state is rendered only as fast as the client reads it", async () => {
  const { response } = await watchUnread(70);
  await new Promise(setImmediate);
  expect(response.writableLength).toBeLessThan(2 * 1024 * 1024);
});

test("a long initial state lets other work run, and a change during it comes after it", async () => {
  const output = new Writable({
    write(line: Buffer, _, done) {
      types.push((JSON.parse(line.toString()) as WatchedEvent).type);
      // Each event takes a millisecond, as if it were large.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
      done();
    },
  });
  const types: string[] = [];
  const { change } = await watchUnread(100, output, "");
  expect(types.length).toBeLessThan(100);
  await change();
  await expect.poll(() => types.at(-1)).toBe("DELETED");
  expect(types.indexOf("DELETED")).toBe(100);
});

test("large changes shorten the history", async () => {
  await using backend = await createInMemoryBackend({ defaultNamespace: "default" });
  const store = new ObjectStore(backend, { requiresNamespaces: false, keepsUids: false });
  onTestFinished(() => store.close());
  const cache = await store.cacheOf(builtInKind("ConfigMap"));
  const start = cache.latest;
  const text = "x".repeat(15 * 1024 * 1024);
  for (const n of ["1", "2", "3", "4", "5"]) {
    await backend.apply("json", manifest(configMap("a", { n, text })));
  }
  const newest = () => at(cache.get({ namespace: "default", name: "a" })?.stored, "data", "n");
  await expect.poll(newest).toBe("5");
  expect(cache.changesSince(start)).toBeUndefined();
  expect(cache.changesSince(cache.latest - 1n)).toHaveLength(1);
});

test("a watch of metadata gets bookmarks of that type, the only one that a garbage collector can decode", async () => {
  const { face } = await serve();
  const headers = { accept: "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1" };
  const next = await watch(face, `${configMaps}?watch=true&sendInitialEvents=true`, headers);
  expect(await next()).toMatchObject({
    type: "BOOKMARK",
    object: { kind: "PartialObjectMetadata", apiVersion: "meta.k8s.io/v1" },
  });
});
