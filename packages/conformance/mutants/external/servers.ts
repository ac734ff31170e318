/** Mutants of drivers that talk to a server. More are in ../reported. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { BackendError, compareReferences } from "@engenho/sdk";
import type { Subject } from "@engenho/conformance";
import type { Mutant, Reached } from "../mutant.ts";
import { followed } from "../subjects/followed-memory.ts";
import { pageSize } from "../subjects/remote/driver.ts";
import type { StoredRow } from "../subjects/remote/server.ts";
import { remote, remoteSubject } from "../subjects/remote/subject.ts";

/**
 * The store takes one more turn to open after its stream has started. On a busy machine, a timer
 * could expire during that turn, before any caller can close the store.
 */
const turnsBeforeListening = 2;

export const serverMutants: readonly Mutant[] = [
  {
    id: "cursor-is-joined-key",
    title: "sorts pages by kind, namespace and name, but continues after the joined key",
    breaks: ["CORE-118"],
    make: remote((_inner, { api, prefix }, reached) => ({
      async readRows() {
        reached();
        const all = await api.range(prefix, "", Infinity);
        const rows: StoredRow[] = [];
        for (let rest = all.toSorted((a, b) => compareReferences(a.ref, b.ref)); rest.length > 0;) {
          rows.push(...rest.slice(0, 10 * pageSize));
          const after = rows.at(-1)?.key ?? "";
          rest = rest.slice(10 * pageSize).filter(({ key }) => key > after);
        }
        return rows;
      },
    })),
  },
  {
    id: "lock-taken-again-unseen",
    title: "takes its lock again after a reconnect, without loading what changed",
    breaks: ["CORE-120"],
    says: /accepted the old revision/,
    make: remote(
      (inner, { api, store }, reached) => ({
        async commit(transaction) {
          const result = await inner.commit(transaction);
          if (result !== "unlocked") return result;
          if (!(await api.lock(store))) return result;
          reached();
          return await inner.commit(transaction);
        },
      }),
      { isExclusive: true, hasEndpoint: true },
    ),
  },
  {
    id: "interrupted-open-leaks",
    title: "leaves a connection open when its load fails",
    breaks: ["CORE-027"],
    leaks: true,
    make: remote(
      (inner, { connect }, reached) => ({
        readRows: () =>
          inner.readRows().catch((error: unknown) => {
            reached();
            connect();
            throw error;
          }),
      }),
      { hasEndpoint: true },
    ),
  },
  {
    id: "waits-on-silent-connection",
    title:
      "answers sync from what its stream has delivered, so nothing notices a silent connection",
    breaks: ["EXT-019"],
    hangs: true,
    make: remote(
      (inner, _handle, reached) => {
        let known = 0;
        return {
          readPosition: async () => (known = await inner.readPosition()),
          async sync() {
            reached();
            return known;
          },
          async *follow(from, signal) {
            for await (const event of inner.follow(from, signal)) {
              if (event.type === "changes") known = Number(event.position);
              yield event;
            }
          },
        };
      },
      { hasEndpoint: true },
    ),
  },
  {
    id: "early-abort-missed",
    title: "adds its abort listener after an await, and so misses an early abort",
    breaks: ["CORE-028"],
    says: /did not end after its signal was aborted/,
    make: followed({
      driver: (_system, inner, reached) => ({
        driver: {
          async changes(from, signal) {
            const late = new AbortController();
            const listenLate = async (): Promise<void> => {
              for (let turn = 0; turn < turnsBeforeListening; turn++) await nextTurn();
              if (signal.aborted) reached();
              signal.addEventListener("abort", () => late.abort());
            };
            void listenLate();
            return await inner.changes(from, late.signal);
          },
        },
      }),
    }),
  },
  {
    id: "missing-store-is-internal",
    title: "reports a store that does not exist as an internal error",
    breaks: ["CORE-026"],
    make: withOpenExisting(() => new BackendError("internal", "no such bucket")),
  },
  {
    id: "missing-store-leaks",
    title: "leaves its connection open when the store does not exist",
    breaks: ["CORE-026"],
    leaks: true,
    make: withOpenExisting(() => {
      // It stands in for the socket of the connection.
      setInterval(() => {}, 60_000).unref();
      return new BackendError("not_found", "no such bucket");
    }),
  },
];

function withOpenExisting(failure: () => BackendError): (reached: Reached) => Subject {
  return (reached) => ({
    ...remoteSubject(),
    async openExisting() {
      reached();
      throw failure();
    },
  });
}
