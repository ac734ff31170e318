/** In-memory key-value stores to compare with, each with a note on what it leaves out. */

import { Keyv } from "keyv";
import { MemoryLevel } from "memory-level";
import { createStorage } from "unstorage";
import memoryDriver from "unstorage/drivers/memory";
import type { Contestant, Trial } from "../../src/bench-case.ts";

/** The interface that the cases need from a peer. */
export interface KeyValueStore {
  set(key: string, value: Uint8Array): Promise<unknown>;
  get(key: string): Promise<unknown>;
  /** Reads every value and returns their number. */
  readAll(): Promise<number>;
  delete(key: string): Promise<unknown>;
  close(): Promise<unknown>;
}

interface Peer {
  readonly name: string;
  readonly note: string;
  readonly makeStore: () => KeyValueStore;
}

const peers: readonly Peer[] = [
  {
    name: "unstorage, memory driver",
    note: "keeps the caller's object in a Map, without copying, parsing, revisions, ordering or watches by kind",
    makeStore: () => {
      const storage = createStorage({ driver: memoryDriver() });
      return {
        set: (key, value) => storage.setItemRaw(key, value),
        get: (key) => storage.getItemRaw(key),
        readAll: async () => {
          const keys = await storage.getKeys();
          for (const key of keys) await storage.getItemRaw(key);
          return keys.length;
        },
        delete: (key) => storage.removeItem(key),
        close: () => storage.dispose(),
      };
    },
  },
  {
    name: "keyv",
    note: "keeps a JSON copy with base64 bytes in a Map, without parsing, revisions, ordering or watches",
    makeStore: () => {
      const keyv = new Keyv<Uint8Array>();
      return {
        set: (key, value) => keyv.set(key, value),
        get: (key) => keyv.get(key),
        readAll: async () => {
          let count = 0;
          for await (const _ of keyv.iterator()) count++;
          return count;
        },
        delete: (key) => keyv.delete(key),
        close: () => keyv.disconnect(),
      };
    },
  },
  {
    name: "memory-level",
    note: "keeps the caller's bytes in a sorted tree with snapshot iterators, without copying, parsing, revisions or watches",
    makeStore: () => {
      const level = new MemoryLevel<string, Uint8Array>({
        valueEncoding: "view",
        storeEncoding: "view",
      });
      return {
        set: (key, value) => level.put(key, value),
        get: (key) => level.get(key),
        readAll: async () => {
          let count = 0;
          for await (const _ of level.values()) count++;
          return count;
        },
        delete: (key) => level.del(key),
        close: () => level.close(),
      };
    },
  },
];

/** One contestant for each peer, running the same case on its store. */
export function peersThat(
  open: (makeStore: () => KeyValueStore, operations: number) => Trial | Promise<Trial>,
): readonly Contestant[] {
  return peers.map(({ name, note, makeStore }) => ({
    name,
    note,
    open: (operations) => open(makeStore, operations),
  }));
}

/** A key that every peer accepts. unstorage treats slashes and NUL specially. */
export function keyOf({
  kind,
  namespace,
  name,
}: {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}): string {
  return `${kind}:${namespace}:${name}`;
}
