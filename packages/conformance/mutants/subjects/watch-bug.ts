/** Helpers for bugs in what watches deliver. */

import type { StoreBackend, Watch, WatchEvent } from "@engenho/sdk";
import type { Bug } from "./bug.ts";
import type { Reached } from "../mutant.ts";

/** The events of a watch. */
export type Events = AsyncIterable<WatchEvent>;

/** The options that a watch was opened with. */
interface Requested {
  readonly isResumed: boolean;
  readonly bufferLimit: number;
}

/** What a bug does to the events of a watch. */
export type Distortion = (events: Events, reached: Reached, requested: Requested) => Events;

/** A bug in what every watch delivers. */
export function distorting(distort: Distortion): Bug {
  return (inner, reached) => ({
    watch: async (kind, namespace, format, options = {}) => {
      const { since, bufferLimit = 1_024 } = options;
      const watch = await inner.watch(kind, namespace, format, options);
      const requested = { isResumed: since !== undefined, bufferLimit };
      return watchWith(watch, distort(watch, reached, requested));
    },
  });
}

/**
 * Drops the initial reset and state of a resumed watch, as if nothing had changed since its cursor.
 */
export const forgetsResets: Bug = distorting(async function* (events, reached, { isResumed }) {
  let isHiding: boolean | undefined = isResumed ? undefined : false;
  for await (const event of events) {
    isHiding ??= event.type === "reset";
    if (event.type === "bookmark") isHiding = false;
    if (isHiding) reached();
    else yield event;
  }
});

/** Replaces or drops single events. */
export function changing(change: (event: WatchEvent) => WatchEvent | undefined): Bug {
  return distorting(async function* (events, reached) {
    for await (const event of events) {
      const changed = change(event);
      if (changed !== event) reached();
      if (changed !== undefined) yield changed;
    }
  });
}

/** Alters the events of the initial state, excluding its bookmark. */
export function changingInitialState(
  change: (
    events: readonly WatchEvent[],
    bufferLimit: number,
    bookmark: WatchEvent,
  ) => readonly WatchEvent[],
): Bug {
  return distorting(async function* (events, reached, { bufferLimit }) {
    let initial: WatchEvent[] | undefined = [];
    for await (const event of events) {
      if (initial === undefined) yield event;
      else if (event.type === "bookmark") {
        const changed = change(initial, bufferLimit, event);
        const isSame =
          changed.length === initial.length && changed.every((one, i) => one === initial?.[i]);
        if (!isSame) reached();
        yield* changed;
        yield event;
        initial = undefined;
      } else initial.push(event);
    }
  });
}

/** A watch with different events. Closing or leaving it closes the original. */
export function watchWith(watch: Watch, events: Events): Watch {
  return {
    close: () => watch.close(),
    [Symbol.asyncDispose]: () => watch.close(),
    [Symbol.asyncIterator]: () => leftAtOnce(watch, events[Symbol.asyncIterator]()),
  };
}

/** Closes the watch first, because a generator's `return` waits for a pending `next`. */
function leftAtOnce(watch: Watch, iterator: AsyncIterator<WatchEvent>): AsyncIterator<WatchEvent> {
  const leave = iterator.return?.bind(iterator);
  if (leave === undefined) return iterator;
  return {
    next: () => iterator.next(),
    return: async () => {
      await watch.close();
      return leave();
    },
  };
}

/** A bug in how a watch is opened. */
export function opening(
  open: (
    inner: StoreBackend,
    args: Parameters<StoreBackend["watch"]>,
    reached: Reached,
  ) => Promise<Watch>,
): Bug {
  return (inner, reached) => ({ watch: (...args) => open(inner, args, reached) });
}
