/** Mistakes with conditions, retries and locks, from the bug reports of real storage drivers. */

import { BackendError } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import { type Connection, connectionLost } from "../subjects/remote/connection.ts";
import type { Transaction } from "../subjects/remote/server.ts";
import { remote, type RemoteBug } from "../subjects/remote/subject.ts";

/** Sends these transactions without their condition. */
function dropsCondition(isAffected: (transaction: Transaction) => boolean): RemoteBug {
  return (inner, _handle, reached) => ({
    commit(transaction) {
      if (!isAffected(transaction)) return inner.commit(transaction);
      reached();
      return inner.commit({ ...transaction, condition: undefined });
    },
  });
}

/** The connections of the pool that leaks. */
const poolSize = 4;

export const writingMutants: readonly Mutant[] = [
  {
    id: "first-write-overwrites",
    title: "does not send the condition that a resource is absent",
    source: "https://github.com/dapr/components-contrib/issues/1010",
    breaks: ["CONC-013"],
    make: remote(dropsCondition(({ condition }) => condition?.revision === "absent")),
  },
  {
    id: "etags-not-checked",
    title: "does not send the revision that a write expects",
    source: "https://github.com/dapr/components-contrib/issues/169",
    breaks: ["CONC-013"],
    make: remote(dropsCondition(({ condition }) => condition?.revision !== "absent")),
  },
  {
    id: "mismatched-delete-succeeds",
    title: "reports success for a delete whose condition matched nothing",
    source: "https://github.com/dapr/components-contrib/pull/736",
    breaks: ["CONC-013"],
    make: remote((inner, { api, store }, reached) => ({
      async commit(transaction) {
        const result = await inner.commit(transaction);
        if (result !== "conflict" || transaction.deletes.length === 0) return result;
        reached();
        return await api.head(store);
      },
    })),
  },
  {
    id: "delete-reports-mismatch",
    title: "deletes a resource, and then reports that its revision did not match",
    source: "https://github.com/dapr/dapr/issues/677",
    breaks: ["CORE-080"],
    make: remote((inner, _handle, reached) => ({
      async commit(transaction) {
        const result = await inner.commit(transaction);
        if (transaction.deletes.length === 0) return result;
        reached();
        return "conflict";
      },
    })),
  },
  {
    id: "write-resent-after-break",
    title: "sends a write again when its connection breaks, and so conflicts with itself",
    source: "https://github.com/Azure/azure-sdk-for-java/issues/15304",
    breaks: ["CONC-014"],
    make: remote(
      (inner, _handle, reached) => ({
        commit: (transaction) =>
          inner.commit(transaction).catch(() => {
            reached();
            return inner.commit(transaction);
          }),
      }),
      { hasEndpoint: true },
    ),
  },
  {
    id: "lost-reply-is-failure",
    title: "says that a write did not happen when only its reply was lost",
    source: "https://github.com/ModernRelay/omnigraph/issues/513",
    breaks: ["CONC-014"],
    make: remote(
      (inner, _handle, reached) => ({
        commit: (transaction) =>
          inner.commit(transaction).catch(() => {
            reached();
            throw new BackendError("unavailable", "the write failed", { outcome: "none" });
          }),
      }),
      { isExclusive: true },
    ),
  },
  {
    id: "aborted-transaction-in-pool",
    title: "reuses a connection whose transaction was aborted by a conflict",
    source: "https://github.com/brianc/node-postgres/issues/154",
    breaks: ["CONC-013"],
    make: remote((inner, _handle, reached) => {
      let aborted: Connection | undefined;
      return {
        async commit(transaction) {
          if (inner.connection() === aborted) {
            reached();
            throw new BackendError("internal", "the current transaction is aborted");
          }
          const result = await inner.commit(transaction);
          if (result === "conflict") aborted = inner.connection();
          return result;
        },
      };
    }),
  },
  {
    id: "pool-leaks-on-break",
    title: "never returns a connection to its pool if it broke during a transaction",
    source: "https://github.com/medplum/medplum/pull/8987",
    breaks: ["EXT-014"],
    make: remote((inner, _handle, reached) => {
      let leaked = 0;
      return {
        async commit(transaction) {
          if (leaked >= poolSize) {
            reached();
            throw new BackendError("timeout", "the pool has no connection", { outcome: "none" });
          }
          return await inner.commit(transaction).catch(() => {
            leaked++;
            throw connectionLost();
          });
        },
      };
    }),
  },
  {
    id: "writes-after-lost-lock",
    title: "reconnects and goes on writing after its lock ended with its connection",
    source: "https://github.com/hashicorp/vault/issues/11319",
    breaks: ["CORE-120"],
    make: remote(
      (inner, _handle, reached) => ({
        commit(transaction) {
          reached();
          return inner.commit({ ...transaction, isFenced: false });
        },
      }),
      { isExclusive: true },
    ),
  },
  {
    id: "connection-kept-when-locked",
    title: "leaves its connection open when another handle has the lock",
    source: "https://github.com/hashicorp/vault/issues/10318",
    breaks: ["CORE-017"],
    leaks: true,
    make: remote(
      (_inner, { api, store }, reached) => ({
        async lock() {
          if (await api.lock(store)) return;
          reached();
          // It stands in for the socket of the connection.
          setInterval(() => {}, 60_000).unref();
          throw new BackendError("locked", "another handle has the store open", { verb: "open" });
        },
      }),
      { isExclusive: true },
    ),
  },
  {
    id: "lock-kept-at-shutdown",
    title: "keeps its lock when it closes",
    source: "https://github.com/hashicorp/vault/issues/6862",
    breaks: ["CORE-017"],
    make: remote((_inner, _handle, reached) => ({ close: reached }), { isExclusive: true }),
  },
];
