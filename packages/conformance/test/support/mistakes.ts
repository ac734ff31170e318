/** Small backends with one model-written mistake each. */

import { once } from "node:events";
import { Agent, createServer, get } from "node:http";
import type { AddressInfo } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { createBackend, type Driver, referenceKey, type StoredEntry } from "@engenho/sdk";
import { createObjectStoreBackend, type ObjectStore } from "@engenho/sdk/object-store";
import type { StoreContext, Subject } from "../../src/index.ts";

type Entries = Map<string, StoredEntry>;

function driverOn(entries: Entries): Driver {
  return {
    load: async () => ({ entries: [...entries.values()] }),
    put: async (entry) => void entries.set(referenceKey(entry.ref), entry),
    remove: async (ref) => void entries.delete(referenceKey(ref)),
    close: async () => {},
  };
}

/** A store on a map. `vary` replaces some methods of its driver. */
export function durable(
  vary: (entries: Entries) => Partial<Driver>,
  copy = (entries?: Entries): Entries => new Map(entries),
): Subject {
  const stores = new Map<string, Entries>();
  const open: Subject["open"] = ({ directory }) => {
    const entries = stores.get(directory) ?? new Map();
    stores.set(directory, entries);
    return createBackend(
      { ...driverOn(entries), ...vary(entries) },
      { name: "mine", capabilities: { durability: "process", sharing: "exclusive" } },
    );
  };
  return {
    name: "mine",
    open,
    reopen: open,
    crash({ directory }, survivor) {
      stores.set(survivor.directory, copy(stores.get(directory)));
      return open(survivor);
    },
  };
}

function replace(entries: Entries, next: readonly StoredEntry[]): void {
  entries.clear();
  for (const entry of next) entries.set(referenceKey(entry.ref), entry);
}

/** A store on a map of objects. `vary` replaces some methods of its ObjectStore. */
export function onObjects(
  vary: (inner: ObjectStore, context: StoreContext) => Partial<ObjectStore>,
): Subject {
  const buckets = new Map<string, Map<string, Uint8Array>>();
  const open: Subject["open"] = (context) => {
    const bucket = buckets.get(context.directory) ?? new Map<string, Uint8Array>();
    buckets.set(context.directory, bucket);
    const inner: ObjectStore = {
      get: async (key) => bucket.get(key),
      list: async (after) => ({ keys: [...bucket.keys()].filter((key) => key > after) }),
      async create(key, bytes) {
        if (bucket.has(key)) return false;
        bucket.set(key, Uint8Array.from(bytes));
        return true;
      },
      remove: async (keys) => keys.forEach((key) => bucket.delete(key)),
    };
    return createObjectStoreBackend({ ...inner, ...vary(inner, context) }, { name: "mine" });
  };
  return { name: "mine", open, reopen: open };
}

/** Each read makes a round trip on the handle's only connection, and ignores its signal. */
export async function onOneConnection(): Promise<Subject & AsyncDisposable> {
  const server = createServer((_, response) => response.end());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const own = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const subject = onObjects((inner, { endpoint = own }) => {
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const roundTrip = (): Promise<unknown> =>
      new Promise((resolve, reject) => {
        get({ ...endpoint, agent }, (response) => resolve(response.resume())).on("error", reject);
      });
    return {
      get: (key, signal) => roundTrip().then(() => inner.get(key, signal)),
      list: (after, signal) => roundTrip().then(() => inner.list(after, signal)),
      close: () => agent.destroy(),
    };
  });
  return { ...subject, endpoint: own, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

export const mistakes = {
  idleRemove: (): Subject => ({
    name: "mine",
    open: () => createBackend({ ...driverOn(new Map()), async remove() {} }, { name: "mine" }),
  }),
  emptyReplaceAll: (): Subject =>
    durable((entries) => ({
      async replaceAll(next) {
        if (next.length === 0) throw new Error("an empty batch");
        replace(entries, next);
      },
    })),
  removeWithoutMutex: (): Subject =>
    durable((entries) => {
      let mutex = Promise.resolve();
      const rewrite = async (entry: StoredEntry): Promise<void> => {
        const before = [...entries.values()];
        await nextTurn();
        replace(entries, [...before, entry]);
      };
      return { put: (entry) => (mutex = mutex.then(() => rewrite(entry))) };
    }),
  emptyCopy: (): Subject =>
    durable(
      () => ({}),
      () => new Map(),
    ),
  hungGet: (): Subject => onObjects(() => ({ get: () => new Promise(() => {}) })),
  sizeLimit: (): Subject =>
    onObjects((inner) => ({
      async create(key, bytes, signal) {
        if (bytes.length > 1_000_000) throw new Error("413");
        return await inner.create(key, bytes, signal);
      },
    })),
  strictRemove: (): Subject =>
    onObjects((inner) => ({
      async remove(keys, signal) {
        for (const key of keys)
          if ((await inner.get(key, signal)) === undefined) throw new Error("HTTP 404");
        await inner.remove(keys, signal);
      },
    })),
};
