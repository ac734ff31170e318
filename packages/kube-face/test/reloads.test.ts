/** The history of a kind after its store has been reloaded, with changes lost or taken back. */

import { createInMemoryBackend, type Watch, type WatchEvent, wrapBackend } from "@engenho/sdk";
import { PassThrough } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { KindCache } from "../src/cache/kind-cache.ts";
import { KindFeed } from "../src/cache/kind-feed.ts";
import { configMap, manifest } from "./support.ts";

function added(name: string, position: number): object {
  const ref = { kind: "ConfigMap", namespace: "default", name };
  const body = manifest(configMap(name));
  const resource = { ref, body, format: "json", revision: `${position}`, position: `${position}` };
  return { type: "added", resource, position: `${position}` };
}

const bookmark = (position: number): object => ({ type: "bookmark", position: `${position}` });
const reset = { type: "reset", reason: "" };

/** A cache that has read these events. */
async function cacheAfter(...events: readonly object[]): Promise<KindCache> {
  await using memory = await createInMemoryBackend();
  const stream = new PassThrough({ objectMode: true });
  for (const event of events) stream.write(event);
  const watch = Object.assign(stream as AsyncIterable<WatchEvent>, {
    close: async () => void stream.end(),
  });
  const positioned = wrapBackend(memory, {
    capabilities: {
      ...memory.capabilities,
      position: true,
    },
  });
  const store = wrapBackend(positioned, { watch: async () => watch as unknown as Watch });
  const kind = {
    kind: "ConfigMap",
    isNamespaced: true,
    bootstrap: [],
    managementIn: () => undefined,
  };
  const cache = new KindCache(store, kind);
  onTestFinished(() => cache.close());
  await cache.ready();
  await new Promise(setImmediate);
  return cache;
}

test("changes that a restored system has lost are not replayed", async () => {
  const lost = [added("a", 6), added("b", 7), added("c", 8)];
  const cache = await cacheAfter(bookmark(5), ...lost, reset, bookmark(5));
  expect(cache.latest).toBe(5n);
  expect(cache.changesSince(5n)).toEqual([]);
});

test("a watch cannot continue from the middle of a gap, in which objects may have come and gone", async () => {
  const cache = await cacheAfter(bookmark(5), reset, added("a", 7), bookmark(9));
  expect(cache.changesSince(5n)).toMatchObject([{ type: "ADDED" }]);
  expect(cache.changesSince(8n)).toBeUndefined();
});

test("a catch-up ends although the reader is never idle, once it has the earlier changes", async () => {
  await using store = await createInMemoryBackend({ defaultNamespace: "default" });
  let written = 0;
  const write = () => store.apply("json", manifest(configMap(`c${written++}`)));
  const read: string[] = [];
  const feed = new KindFeed(store, "ConfigMap", {
    async read(event) {
      if (event.type !== "added") return;
      await write();
      await new Promise((resolve) => setTimeout(resolve, 5));
      read.push(event.resource.ref.name);
    },
    reach: () => {},
  });
  await feed.ready();
  for (let round = 0; round < 3; round++) {
    await write();
    const { ref } = await write();
    await feed.catchUp();
    expect(read).toContain(ref.name);
  }
  await feed.close();
});
