/** Mutants of a plugin that `createObjectStorePlugin` makes. */

import { aborted } from "node:util";
import type { Mutant } from "../mutant.ts";
import { objectPlugin } from "../subjects/object-plugin.ts";

export const objectPluginMutants: readonly Mutant[] = [
  {
    id: "store-name-is-pattern",
    title: "lists objects with LIKE, in which the `_` of a store's name matches any character",
    breaks: ["CORE-025"],
    says: /list\(""\) of the store "…-_0" returned a key of the store "…-r0"/,
    make: (reached) =>
      objectPlugin((inner, store, table) => ({
        async list(after, signal) {
          if (!store.includes("_")) return await inner.list(after, signal);
          reached();
          const pattern = new RegExp(`^${store.replaceAll("_", ".")}/`);
          const rows = [...table.keys()].filter((key) => pattern.test(key));
          return { keys: rows.map((key) => key.replace(pattern, "")).filter((key) => key > after) };
        },
      })),
  },
  {
    id: "fetch-without-signal",
    title: "does not pass the signal of a list to fetch",
    breaks: ["EXT-022"],
    says: /GET \/keys still waits for its reply after close/,
    make: (reached) =>
      objectPlugin((inner) => ({
        list(after) {
          reached();
          return inner.list(after, new AbortController().signal);
        },
      })),
  },
  {
    id: "get-without-signal",
    title: "does not pass the signal of a get to fetch",
    breaks: ["EXT-022"],
    says: /GET \/object still waits for its reply after close/,
    make: (reached) =>
      objectPlugin((inner, _store, _table, url) => ({
        async get(key, signal) {
          reached();
          await (await fetch(`${url}/object`)).arrayBuffer();
          return await inner.get(key, signal);
        },
      })),
  },
  {
    id: "remove-never-ends",
    title: "never finishes the removal of a full batch of objects",
    breaks: ["CORE-123"],
    hangs: true,
    says: /remove\(\) of 1000 keys has not ended .* although the server answers list/,
    make: (reached) =>
      objectPlugin((inner) => ({
        async remove(keys, signal) {
          await inner.remove(keys, signal);
          if (keys.length < 1_000) return;
          reached();
          await aborted(signal, inner);
        },
      })),
  },
];
