/** Mutants whose watches do not end correctly. */

import type { Cursor, StoreBackend, Watch, WatchEvent } from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { distorting, opening, watchWith } from "../subjects/watch-bug.ts";

export const watchEndingMutants: readonly Mutant[] = [
  {
    id: "watch-delivers-after-close",
    title: "delivers once more after a watch was closed",
    breaks: ["WATCH-022", "WATCH-023", "WATCH-024", "WATCH-026", "WATCH-037"],
    says: /expected the iteration to end, but got a "bookmark"/,
    make: inMemory(
      distorting(async function* (events, reached) {
        yield* events;
        reached();
        yield { type: "bookmark", cursor: "" as Cursor };
      }),
    ),
  },
  {
    id: "watch-never-ends",
    title: "never ends the iteration of a closed watch",
    breaks: ["WATCH-022", "WATCH-023", "WATCH-024", "WATCH-026", "WATCH-037"],
    hangs: true,
    make: inMemory(
      distorting(async function* (events, reached) {
        yield* events;
        reached();
        await new Promise<never>(() => {});
      }),
    ),
  },
  {
    id: "watch-ignores-aborted-signal",
    title: "opens a watch with an already aborted signal",
    breaks: ["WATCH-023", "CORE-055"],
    says: /but it resolved/,
    make: inMemory(
      opening((inner, [kind, namespace, format, options], reached) => {
        if (options?.signal?.aborted !== true) return inner.watch(kind, namespace, format, options);
        reached();
        const { signal: _, ...others } = options;
        return inner.watch(kind, namespace, format, others);
      }),
    ),
  },
  {
    id: "watch-fails-at-close",
    title: "rejects a watch's iteration instead of ending it",
    breaks: ["WATCH-024", "WATCH-022", "WATCH-023", "WATCH-026", "WATCH-037"],
    make: inMemory(
      distorting(async function* (events, reached) {
        yield* events;
        reached();
        throw new Error("the backend is gone");
      }),
    ),
  },
  {
    id: "watch-outlives-loop",
    title: "has a watch iterator without return",
    breaks: ["WATCH-025", "WATCH-026", "WATCH-037"],
    says: /after its for-await loop was left/,
    make: inMemory(
      opening(async (inner, args, reached) => {
        const watch = await inner.watch(...args);
        const iterator = watch[Symbol.asyncIterator]();
        reached();
        return watchWith(watch, {
          [Symbol.asyncIterator]: () => ({ next: () => iterator.next() }),
        });
      }),
    ),
  },
  {
    id: "watch-left-with-next-event",
    title: "ends a watch on return() only when the next event arrives",
    breaks: ["WATCH-037"],
    says: /was called: the iteration did not end|return did not resolve/,
    make: inMemory(
      opening(async (inner, args, reached) => {
        const watch = await inner.watch(...args);
        const close = (): Promise<void> => watch.close();
        // An async generator's `return` waits for a pending `next`.
        async function* events(): AsyncGenerator<WatchEvent, undefined> {
          reached();
          yield* watch;
        }
        return { close, [Symbol.asyncDispose]: close, [Symbol.asyncIterator]: events };
      }),
    ),
  },
  {
    id: "watch-counted-forever",
    title: "never decreases subscriberCount",
    breaks: ["WATCH-026", "CORE-111", "WATCH-037"],
    says: /subscriberCount after one was closed/,
    make: inMemory(countsForever),
  },
  {
    id: "watch-not-counted",
    title: "always returns 0 from subscriberCount",
    breaks: ["WATCH-026", "CORE-111"],
    make: inMemory((inner, reached) => ({
      subscriberCount: () => {
        if (inner.subscriberCount() > 0) reached();
        return 0;
      },
    })),
  },
];

function countsForever(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let count = 0;
  return {
    watch: async (...args): Promise<Watch> => {
      const watch = await inner.watch(...args);
      count++;
      return watch;
    },
    subscriberCount: () => {
      if (inner.subscriberCount() !== count) reached();
      return count;
    },
  };
}
