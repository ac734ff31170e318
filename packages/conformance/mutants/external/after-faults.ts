/** Mutants that are wrong only after a fault has come and gone. */

import { basename } from "node:path";
import { wait } from "../../src/checks/scenarios/pause.ts";
import type { Mutant } from "../mutant.ts";
import { apiOf } from "../subjects/remote/connection.ts";
import { revisionOf, type Transaction } from "../subjects/remote/server.ts";
import { remote } from "../subjects/remote/subject.ts";

/** Each one stalls a handle, and the sweeps break its connection hundreds of times. */
const mostOwnReconnects = 6;

export const afterFaultMutants: readonly Mutant[] = [
  {
    id: "guard-lost-in-reconnect",
    title: "guards a write with state of its connection, and goes on after a reconnect",
    breaks: ["CONC-013"],
    mayFail: ["CONC-014", "CONC-015"],
    says: /was cut, and while request \d after the cut was held, .* both writes succeeded/,
    make: remote(
      (inner, { api, prefix }, reached) => {
        const holds = async ({ condition }: Transaction): Promise<boolean> => {
          if (condition === undefined) return true;
          const before = condition.key.slice(0, -1);
          const row = (await api.range(prefix, before, 100)).find((it) => it.key === condition.key);
          return condition.revision === (row === undefined ? "absent" : revisionOf(row));
        };
        return {
          async commit(transaction) {
            try {
              // This stands for a request such as WATCH, whose effect ends with the connection.
              await api.restarts();
            } catch {
              reached();
              if (!(await holds(transaction))) return "conflict";
              return await inner.commit({ ...transaction, condition: undefined });
            }
            return await inner.commit(transaction);
          },
        };
      },
      { hasEndpoint: true },
    ),
  },
  {
    id: "reconnect-does-not-catch-up",
    title: "listens again after its connection broke, but does not look for what it has missed",
    breaks: ["EXT-016"],
    mayFail: ["EXT-019", "EXT-020"],
    says: /stayed behind sync\(\) without an event/,
    make: remote(
      (inner, { connect, store }, reached) => {
        let reconnects = 0;
        const nextNotification = async (signal: AbortSignal): Promise<void> => {
          const connection = connect();
          const stop = (): void => connection.close();
          signal.addEventListener("abort", stop);
          try {
            const api = apiOf(connection.send);
            const head = await api.head(store);
            reconnects++;
            reached();
            await api.readLog(store, head);
          } finally {
            signal.removeEventListener("abort", stop);
            stop();
          }
        };
        return {
          async *follow(from, signal) {
            for (let position = from; !signal.aborted;) {
              try {
                for await (const event of inner.follow(position, signal)) {
                  if (event.type === "changes") position = Number(event.position);
                  yield event;
                }
              } catch (error) {
                if (signal.aborted || reconnects >= mostOwnReconnects) throw error;
                // If this attempt is refused, it throws, and the SDK's new stream catches up.
                await nextNotification(signal);
              }
            }
          },
        };
      },
      // A `sync` that times out in the pause makes the SDK restart the stream, which hides the bug.
      { hasEndpoint: true, feedTimeoutMs: 5_000 },
    ),
  },
  {
    id: "load-position-is-compacted",
    title: "loads the position of its last write, at which its stream can no longer start",
    breaks: ["DUR-025"],
    says: /an idle handle keeps reloading/,
    make: (reached) => {
      /** The stores' positions at their last compaction, which has discarded a little more. */
      const compacted = new Map<string, unknown>();
      const written = new Map<string, unknown>();
      const subject = remote((inner, { store }) => ({
        async commit(transaction) {
          const result = await inner.commit(transaction);
          if (typeof result === "number") written.set(store, result);
          return result;
        },
        async *follow(from, signal) {
          if (compacted.get(store) === from) {
            await wait(5);
            reached();
            yield { type: "gap", reason: "the history was compacted" };
          } else yield* inner.follow(from, signal);
        },
      }))(reached);
      return {
        ...subject,
        async compact(context) {
          await subject.compact?.(context);
          const store = basename(context.directory);
          compacted.set(store, written.get(store));
        },
      };
    },
  },
];
