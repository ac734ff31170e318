/** Mistakes in following a change stream, from the bug reports of real storage drivers. */

import type { Mutant } from "../mutant.ts";
import type { Connection } from "../subjects/remote/connection.ts";
import { remote } from "../subjects/remote/subject.ts";

/** Resolves when the signal aborts. */
async function aborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener("abort", resolve));
}

/** The SDK restarts a stream that stalls. This makes it do so in a second instead of ten. */
const impatient = { feedTimeoutMs: 1_000 };

/**
 * Each lost subscription stalls a handle for `feedTimeoutMs`, and the sweeps break its connection
 * hundreds of times, which would take minutes. EXT-016 needs two stalls in a row.
 */
const mostLostSubscriptions = 4;

export const followingMutants: readonly Mutant[] = [
  {
    id: "compaction-not-checked",
    title: "continues with the oldest record of a trimmed log",
    source: "https://github.com/khenidak/london/issues/4",
    breaks: ["EXT-015"],
    make: remote(
      (inner, _handle, reached) => ({
        hasGap(from, tail) {
          if (inner.hasGap(from, tail)) reached();
          return false;
        },
      }),
      impatient,
    ),
  },
  {
    id: "delete-at-compaction-lost",
    title: "misses a change that is the last one before a compaction, if it missed no other",
    source: "https://github.com/etcd-io/etcd/issues/18089",
    breaks: ["EXT-017"],
    make: remote(
      (inner, _handle, reached) => ({
        hasGap(from, tail) {
          const isLast = tail.records.length === 0 && tail.head === from + 1;
          if (isLast) reached();
          return !isLast && inner.hasGap(from, tail);
        },
      }),
      impatient,
    ),
  },
  {
    id: "lower-index-ignored",
    title: "waits for a position that the system no longer has after a restore from a backup",
    source: "https://github.com/simplesurance/grpcconsulresolver/pull/26",
    breaks: ["EXT-018"],
    hangs: true,
    make: remote((inner, _handle, reached) => {
      let highest = 0;
      return {
        hasGap(from, tail) {
          highest = Math.max(highest, tail.head);
          return tail.head > from && inner.hasGap(from, tail);
        },
        async sync() {
          const head = await inner.sync();
          if (head < highest) reached();
          return (highest = Math.max(highest, head));
        },
      };
    }),
  },
  {
    id: "resubscribes-from-now",
    title: "subscribes again after a reconnect, and misses what happened in between",
    source: "https://github.com/elixir-ecto/postgrex/issues/637",
    breaks: ["EXT-016"],
    hangs: true,
    make: remote((inner, _handle, reached) => {
      let isFirst = true;
      return {
        async *follow(from, signal) {
          const start = isFirst ? from : await inner.sync();
          isFirst = false;
          if (start > from) {
            reached();
            yield { type: "changes", position: BigInt(start), changes: [] };
          }
          yield* inner.follow(start, signal);
        },
      };
    }),
  },
  {
    id: "reconnects-only-once",
    title: "tries to reconnect its stream once, and then stops without an error",
    source: "https://github.com/apache/hugegraph/issues/3152",
    breaks: ["EXT-016"],
    make: remote((inner, _handle, reached) => {
      // The SDK restarts a stream when its idle `sync` fails. Just before the end of an outage,
      // that would hide the bug, so only a request that succeeds revives this client.
      let hasGivenUp = false;
      const revived = <T>(result: T): T => {
        hasGivenUp = false;
        return result;
      };
      return {
        sync: () => inner.sync().then(revived),
        commit: (transaction) => inner.commit(transaction).then(revived),
        async *follow(from, signal) {
          let position = from;
          let failures = hasGivenUp ? 2 : 0;
          for (; failures < 2 && !signal.aborted; failures++) {
            try {
              for await (const event of inner.follow(position, signal)) {
                if (event.type === "changes") position = Number(event.position);
                failures = 0;
                yield event;
              }
            } catch {
              await new Promise((resolve) => setTimeout(resolve, signal.aborted ? 0 : 100));
            }
          }
          if (signal.aborted) return;
          hasGivenUp = true;
          reached();
          await aborted(signal);
        },
      };
    }, impatient),
  },
  {
    id: "subscription-not-renewed",
    title: "loses its subscription with its connection, and never notices",
    source: "https://github.com/pg-nano/pg-nano/issues/5",
    breaks: ["EXT-016"],
    make: remote((inner, _handle, reached) => {
      let losses = 0;
      let isLost = false;
      return {
        async sync() {
          const position = await inner.sync();
          isLost = false;
          return position;
        },
        async *follow(from, signal) {
          // The SDK also restarts the stream if its periodic `sync` happens to meet the outage. On
          // a slow machine, that would often cure the bug before it shows.
          if (isLost) {
            await aborted(signal);
            return;
          }
          try {
            yield* inner.follow(from, signal);
          } catch (error) {
            if (signal.aborted) return;
            if (++losses > mostLostSubscriptions) throw error;
            isLost = true;
            reached();
            await aborted(signal);
          }
        },
      };
    }, impatient),
  },
  {
    id: "bound-to-old-connection",
    title: "keeps using the connection that it opened first",
    source: "https://github.com/Cotal-AI/Cotal/pull/801",
    breaks: ["EXT-014"],
    hangs: true,
    make: remote((inner, _handle, reached) => {
      let first: Connection | undefined;
      return {
        connection() {
          first ??= inner.connection();
          if (first.isClosed) reached();
          return first;
        },
      };
    }),
  },
  {
    id: "burst-of-events-dropped",
    title: "drops the events of a burst that its channel has no room for",
    source: "https://github.com/k3s-io/kine/pull/238",
    breaks: ["EXT-014"],
    make: remote((inner, { api, store }, reached) => ({
      async *follow(from, signal) {
        // What happened while it was not reading arrives as one burst.
        const burstEnd = await api.head(store);
        for await (const event of inner.follow(from, signal)) {
          const isDropped =
            event.type === "changes" && event.position > from + 100 && event.position < burstEnd;
          if (isDropped) reached();
          else yield event;
        }
      },
    })),
  },
];
