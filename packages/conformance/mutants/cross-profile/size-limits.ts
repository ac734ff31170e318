/** Mutants that stop at a page, a batch or a number of connections. */

import { decodeSnapshot, encodeSnapshot } from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant } from "../mutant.ts";
import { changingInitialState, watchWith, type Events } from "../subjects/watch-bug.ts";

const page = 1_000;

export const sizeLimitMutants: readonly Mutant[] = [
  {
    id: "list-first-page",
    title: "lists the first page only",
    breaks: ["CONC-012"],
    says: /is missing/,
    make: inMemory((inner, reached) => ({
      list: async (...args) => {
        const { items, cursor } = await inner.list(...args);
        if (items.length > page) reached();
        return { items: items.slice(0, page), cursor };
      },
    })),
  },
  {
    id: "watch-first-page",
    title: "replays the first page only",
    breaks: ["CONC-012"],
    says: /did not deliver|does not have that resource/,
    make: inMemory(changingInitialState((events) => events.slice(0, page))),
  },
  {
    id: "restore-first-batch",
    title: "restores the first batch only",
    breaks: ["SNAP-024"],
    mayFail: ["WATCH-001", "CORE-051"],
    make: inMemory((inner, reached) => ({
      restore: async (bytes, options) => {
        const entries = length(bytes) > page ? decodeSnapshot(bytes) : [];
        if (entries.length <= page) return inner.restore(bytes, options);
        reached();
        return inner.restore(encodeSnapshot(entries.slice(0, page)), options);
      },
    })),
  },
  {
    id: "snapshot-first-page",
    title: "puts the first page only into a snapshot",
    breaks: ["SNAP-024"],
    make: inMemory((inner, reached) => ({
      snapshot: async (options) => {
        const bytes = await inner.snapshot(options);
        if (length(bytes) <= page) return bytes;
        reached();
        return encodeSnapshot(decodeSnapshot(bytes).slice(0, page));
      },
    })),
  },
  {
    id: "watch-serves-twenty",
    title: "delivers live events to the first twenty watches only",
    breaks: ["WATCH-013"],
    mayFail: ["CONC-010"],
    says: /^watch 2\d /,
    hangs: true,
    make: inMemory((inner, reached) => {
      let count = 0;
      return {
        watch: async (...args) => {
          const watch = await inner.watch(...args);
          if (++count <= 20) return watch;
          async function* silent(): Events {
            let isLive = false;
            for await (const event of watch) {
              if (isLive) reached();
              else yield event;
              if (event.type === "bookmark") isLive = true;
            }
          }
          return watchWith(watch, silent());
        },
      };
    }),
  },
];

/** The length of a CBOR array with a two-byte length; 0 for any other input. */
function length(bytes: unknown): number {
  if (!(bytes instanceof Uint8Array) || bytes[0] !== 0x99) return 0;
  return ((bytes[1] ?? 0) << 8) | (bytes[2] ?? 0);
}
