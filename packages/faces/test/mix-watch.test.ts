/** How a mix's watch ends and resumes. */

import {
  type Cursor,
  type StoreBackend,
  type Watch,
  type WatchEvent,
  wrapBackend,
} from "@engenho/sdk";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { mix } from "../src/index.ts";
import { durable, eventsOf, failureOf, manifest, memory, upToBookmark } from "./support.ts";

// On a stopped clock, no replay pauses, so a mix reads ahead as far on a slow machine.
beforeEach(
  () => void vi.useFakeTimers({ toFake: ["performance", "setInterval", "clearInterval"] }),
);
afterEach(() => void vi.useRealTimers());

/** A mix that routes namespace `a` to this part, and everything else to memory. */
async function mixOf(part: StoreBackend): Promise<StoreBackend> {
  return mix({ routes: [{ namespaces: ["a"], backend: part }], otherwise: await memory("rest") });
}

async function nextCursor(events: AsyncIterator<WatchEvent, undefined>): Promise<Cursor> {
  const { value } = await events.next();
  if (value === undefined || value.type === "reset") throw new Error("expected a cursor");
  return value.cursor;
}

async function resumed(store: StoreBackend, since: Cursor): Promise<readonly string[]> {
  await using watch = await store.watch("Pod", undefined, "json", { since });
  return await upToBookmark(eventsOf(watch));
}

function watchOf(events: AsyncIterator<WatchEvent, undefined>, close: () => Promise<void>): Watch {
  return { [Symbol.asyncIterator]: () => events, close, [Symbol.asyncDispose]: close };
}

test.each([2, 10])("a watch with bufferLimit %i fails when a part fails", async (bufferLimit) => {
  const failure = new AbortController();
  await using store = await mixOf(await durable("part", { failureSignal: failure.signal }));
  for (const name of ["one", "two", "three"]) await store.apply("json", manifest("Pod", name, "a"));
  const events = eventsOf(await store.watch("Pod", undefined, "json", { bufferLimit }));
  await upToBookmark(events);
  failure.abort(new Error("the disk is gone"));
  expect(await failureOf(events.next())).toMatchObject({ code: "unavailable" });
  expect(await events.next()).toMatchObject({ done: true });
});

test.each(["close", "return", "abort", "closing the mix"] as const)(
  "%s ends a pending read, and the watches of the parts",
  async (ending) => {
    await using part = await memory("part");
    // This part ends a watch only when it is told to.
    await using store = await mixOf(
      wrapBackend(part, {
        watch: (kind, namespace, format) => part.watch(kind, namespace, format),
        close: async () => {},
      }),
    );
    const controller = new AbortController();
    const watch = await store.watch("Pod", "a", "json", { signal: controller.signal });
    const events = eventsOf(watch);
    await upToBookmark(events);
    const pending = events.next();
    await {
      close: () => watch.close(),
      return: () => events.return?.(),
      abort: async () => controller.abort(),
      "closing the mix": () => store.close(),
    }[ending]();
    expect(await pending).toMatchObject({ done: true });
    expect(part.subscriberCount()).toBe(0);
  },
);

test.each(["abort", "close"])("a watch ends if %s is called while it opens", async (ending) => {
  const part = await memory("part");
  const controller = new AbortController();
  const watch: StoreBackend["watch"] = async (...args) => {
    const opened = await part.watch(...args);
    if (ending === "abort") controller.abort();
    else await store.close();
    return opened;
  };
  await using store: StoreBackend = await mixOf(wrapBackend(part, { watch }));
  await Promise.allSettled([store.watch("Pod", "a", "json", { signal: controller.signal })]);
  expect(store.subscriberCount()).toBe(0);
});

test("a watch that is closed while it reopens leaves no watch on a part", async () => {
  const part = await memory("part");
  const released = Promise.withResolvers<void>();
  const open = vi.fn<StoreBackend["watch"]>((...args) => part.watch(...args));
  await using store = await mixOf(wrapBackend(part, { watch: open }));
  const watch = await store.watch("Pod", "a", "json");
  const events = eventsOf(watch);
  await upToBookmark(events);
  open.mockImplementationOnce(async () => {
    await watch.close();
    return watchOf({ next: () => new Promise(() => {}) }, async () => released.resolve());
  });
  await store.restore(await store.snapshot());
  expect(await upToBookmark(events)).toEqual(["reset", "end"]);
  await released.promise;
});

test("overlapping reads after a reset get the new state once, and nothing older", async () => {
  const part = await memory("part");
  await using store = await mixOf(part);
  const empty = await store.snapshot();
  const events = eventsOf(await store.watch("Pod", "a", "json"));
  await upToBookmark(events);
  await store.apply("json", manifest("Pod", "unread", "a"));
  await store.restore(empty);
  await expect.poll(() => part.subscriberCount()).toBe(0);
  await store.apply("json", manifest("Pod", "new", "a"));
  expect(await Promise.all([events.next(), events.next(), events.next()])).toMatchObject([
    { value: { type: "reset" } },
    { value: { type: "added", resource: { ref: { name: "new" } } } },
    { value: { type: "bookmark" } },
  ]);
  expect(part.subscriberCount()).toBe(1);
});

test.each(["change", "reset", "error"])("close drops an unread %s", async (unread) => {
  const part = await memory("part");
  await using store = await mixOf(part);
  const watch = await store.watch("Pod", "a", "json");
  const events = eventsOf(watch);
  await upToBookmark(events);
  await store.apply("json", manifest("Pod", "one", "a"));
  if (unread === "reset") await store.restore(await store.snapshot());
  if (unread === "error") await part.close();
  await watch.close();
  expect(await events.next()).toMatchObject({ done: true });
});

test("a cursor of other routes gives a reset", async () => {
  const [backend, otherwise] = [await memory("part"), await memory("rest")];
  await using first = await mix({ routes: [{ namespaces: ["a"], backend }], otherwise });
  await using second = await mix({ routes: [{ namespaces: ["b"], backend }], otherwise });
  const { cursor } = await first.list("Pod", undefined, "json");
  expect(await resumed(first, cursor)).toEqual(["bookmark"]);
  expect(await resumed(second, cursor)).toEqual(["reset", "bookmark"]);
});

test("a mix that cannot resume gives a reset, even for a part that can", async () => {
  await using store = await mixOf(await memory("part", { resume: false }));
  const { cursor: since } = await store.list("Pod", "b", "json");
  await using watch = await store.watch("Pod", "b", "json", { since });
  expect(await upToBookmark(eventsOf(watch))).toEqual(["reset", "bookmark"]);
});

test("a cursor that lacks a part gives a reset", async () => {
  await using store = await mixOf(await memory("part"));
  const { cursor } = await store.list("Pod", "a", "json");
  expect(await resumed(store, cursor)).toEqual(["reset", "bookmark"]);
});

test.each(["live", "replayed"])(
  "a write to the wrong part does not move the cursor past an unread %s event",
  async (mode) => {
    const part = await memory("part");
    await using store = await mixOf(part);
    const { cursor: since } = await store.list("Pod", undefined, "json");
    const watch = () => store.watch("Pod", undefined, "json", { since }).then(eventsOf);
    const live = await watch();
    await upToBookmark(live);
    for (const name of ["one", "two", "three"])
      await store.apply("json", manifest("Pod", name, "0"));
    await store.apply("json", manifest("Pod", "unread", "a"));
    await part.apply("json", manifest("Pod", "misplaced", "b"));
    const events = mode === "live" ? live : await watch();
    await events.next();
    await events.next();
    // The parts' events can arrive in any order, but one of the four is left.
    expect(await resumed(store, await nextCursor(events))).toEqual([
      expect.stringMatching(/^added/),
      "bookmark",
    ]);
  },
);

test("a part's bookmarks do not pile up, and do not hide the change after them", async () => {
  const part = await memory("part");
  const { ref } = await part.apply("json", manifest("Pod", "one", "a"));
  const { cursor } = await part.list("Pod", "a", "json");
  const allRead = Promise.withResolvers<void>();
  async function* bookmarks(): AsyncGenerator<WatchEvent, undefined> {
    for (let count = 0; count < 5; count++) yield { type: "bookmark", cursor };
    yield { type: "added", resource: await part.get(ref, "json"), cursor };
    yield { type: "bookmark", cursor };
    allRead.resolve();
    await new Promise(() => {});
  }
  const watch = async (): Promise<Watch> => watchOf(bookmarks(), async () => {});
  await using store = await mixOf(wrapBackend(part, { watch }));
  const events = eventsOf(await store.watch("Pod", "a", "json"));
  await upToBookmark(events);
  await allRead.promise;
  expect(await upToBookmark(events)).toEqual(["bookmark"]);
  expect(await upToBookmark(events)).toEqual(["added one", "bookmark"]);
});

test("only a waiting reader keeps the process running for other programs' writes", async () => {
  const part = await memory("part");
  const capabilities = { ...part.capabilities, externalWrites: true };
  await using store = await mixOf(wrapBackend(part, { capabilities }));
  const reading = upToBookmark(eventsOf(await store.watch("Pod", undefined, "json")));
  expect(vi.getTimerCount()).toBe(1);
  await reading;
  expect(vi.getTimerCount()).toBe(0);
});
