/** Mutants of an ObjectStore, and of the log under `withPolling`. */

import type { LogRecord } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import { remoteObjects, remotePolled } from "../subjects/remote/layers.ts";

export const layerMutants: readonly Mutant[] = [
  {
    id: "failed-get-is-missing",
    title: "takes any error of an object's download for a missing object",
    breaks: ["CORE-027"],
    mayFail: ["CORE-121", "CONC-014", "CONC-015", "EXT-020"],
    says: /no network fault explains \[corrupt\]/,
    make: remoteObjects((inner, reached) => ({
      get: (key, signal) =>
        inner.get(key, signal).catch(() => {
          reached();
          return undefined;
        }),
    })),
  },
  {
    id: "list-after-without-prefix",
    title: "lists objects after a key that lacks the store's prefix, and so from the start",
    breaks: ["CORE-123"],
    says: /no key that sorts after its argument/,
    make: remoteObjects((inner, reached) => ({
      list(_after, signal) {
        reached();
        return inner.list("", signal);
      },
    })),
  },
  {
    id: "empty-page-is-last",
    title: "takes a page that has only removed objects for the last one",
    breaks: ["CORE-123"],
    says: /returned 0 keys and more: false/,
    make: remoteObjects((inner, reached) => {
      const markers: string[] = [];
      return {
        async remove(keys, signal) {
          await inner.remove(keys, signal);
          markers.push(...keys);
        },
        async list(after, signal) {
          const page = await inner.list(after, signal);
          const [first = ""] = page.keys;
          if (markers.filter((key) => key > after && key < first).length < 1_000) return page;
          reached();
          return { keys: [] };
        },
      };
    }),
  },
  {
    id: "log-read-unordered",
    title: "reads its log in storage order, where a small record can fill an earlier hole",
    breaks: ["EXT-020"],
    hangs: true,
    make: remotePolled((inner, reached) => ({
      async readAfter(position, signal) {
        const records = await inner.readAfter(position, signal);
        // Only a result that spans several pages of the table is out of order.
        if (records.length < 20) return records;
        reached();
        return records.toSorted((a, b) => Number(isLarge(a)) - Number(isLarge(b)));
      },
    })),
  },
];

function isLarge({ changes }: LogRecord): boolean {
  return changes.some((change) => change.type === "put" && change.entry.envelope.length > 1_000);
}
