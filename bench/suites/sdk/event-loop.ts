/** How long an operation on a large store blocks the event loop. */

import { setImmediate } from "node:timers/promises";
import { createInMemoryBackend, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { envelopeOf, freshStream } from "../../src/fixtures.ts";

type Task = (store: StoreBackend, snapshot: Uint8Array) => Promise<unknown>;

const verbs: Readonly<Record<string, Task>> = {
  list: (store) => store.list("Deployment", undefined, "yaml"),
  replay: async (store) => {
    for await (const { type } of await store.watch("Deployment", undefined, "yaml"))
      if (type === "bookmark") break;
  },
  snapshot: (store) => store.snapshot(),
  restore: (store, snapshot) => store.restore(snapshot),
  "restore with `copy: false`": (store, snapshot) => store.restore(snapshot, { copy: false }),
};

const copy: Contestant = {
  ...contestant("a copy of the snapshot", async (_, snapshot) => snapshot.slice()),
  note: "is what a restore must make before it returns, unless it is called with `copy: false`",
};

export const loopCases: readonly BenchCase[] = Object.entries(verbs).map(([verb, task]) => ({
  name: `longest event loop stall: ${verb}, 1 KB each`,
  measures: "seconds",
  operations: { full: 100_000, small: 2_000, tiny: 10 },
  subject: contestant("in-memory backend", task),
  // The copy cannot be split, so that case has no target.
  ...(verb === "restore" ? { peers: [copy] } : { bar: { atMost: 0.03 } }),
}));

function contestant(name: string, task: Task): Contestant {
  return {
    name,
    open: async (operations) => {
      const snapshot = encodeSnapshot(
        Array.from(freshStream(operations), (one) => ({ ref: one.ref, envelope: envelopeOf(one) })),
      );
      const store = await createInMemoryBackend();
      await store.restore(snapshot);
      let longestMs = 0;
      return {
        run: async () => (longestMs = await longestHold(() => task(store, snapshot))),
        figure: () => longestMs / 1_000,
        close: () => store.close(),
      };
    },
  };
}

/** The longest time between two turns of the event loop while a task runs, in milliseconds. */
async function longestHold(task: () => Promise<unknown>): Promise<number> {
  let last = performance.now();
  let longest = 0;
  const ended = task().then(() => true);
  for (;;) {
    const hasEnded = await Promise.race([ended, setImmediate(false)]);
    longest = Math.max(longest, performance.now() - last);
    last = performance.now();
    if (hasEnded) return longest;
  }
}
