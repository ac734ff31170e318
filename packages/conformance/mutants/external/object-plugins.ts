/** Mutants of a plugin that `createObjectStorePlugin` makes. */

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
];
