/** Mutants that only a network fault, or the recovery from one, reveals. */

import { BackendError, encodeSnapshot } from "@engenho/sdk";
import { wrapSubject } from "@engenho/conformance";
import { settleWithin, timedOut } from "../../src/stores/timing/deadline.ts";
import { wait } from "../../src/checks/scenarios/pause.ts";
import type { Mutant } from "../mutant.ts";
import { type Bug, withBug } from "../subjects/bug.ts";
import { apiOf } from "../subjects/remote/connection.ts";
import { remote, remoteSubject } from "../subjects/remote/subject.ts";

const shared = { hasEndpoint: true };
const exclusive = { hasEndpoint: true, isExclusive: true };

/** A bug in a layer above a correct backend, such as a cache or a face. */
function aboveRemote(bug: Bug): Mutant["make"] {
  return (reached) => {
    const subject = remoteSubject(shared);
    const wrapped = wrapSubject({ ...subject }, (inner) => withBug(inner, bug, reached));
    // The subject keeps its `endpoint`, a getter that has no value yet.
    return Object.assign(subject, wrapped);
  };
}

export const networkFaultMutants: readonly Mutant[] = [
  {
    id: "commit-error-ignored",
    title: "ignores the error of its commit",
    breaks: ["CONC-014"],
    mayFail: ["CORE-120", "CORE-121", "CORE-122"],
    says: /of request \d+ arrived .* the call resolved; then the store lists/,
    make: remote(
      (inner, _handle, reached) => ({
        async commit(transaction) {
          const position = await inner.readPosition();
          return await inner.commit(transaction).catch(() => {
            reached();
            return position + 1;
          });
        },
      }),
      exclusive,
    ),
  },
  {
    id: "broken-cursor-is-end",
    title: "takes an error in the middle of a result for the end of the rows",
    breaks: ["CORE-027"],
    says: /(half|a part|most) of reply/,
    make: remote(
      (inner, _handle, reached) => ({
        readPage(after) {
          const connection = inner.connection();
          return inner.readPage(after).catch((error: unknown) => {
            if (connection.isInReply !== true) throw error;
            reached();
            return [];
          });
        },
      }),
      exclusive,
    ),
  },
  {
    id: "pause-in-rows-is-end",
    title: "takes a pause in the middle of a result for the end of the rows",
    breaks: ["CONC-015"],
    says: /during an open, .* of reply .* stalled/,
    make: remote(
      (inner, _handle, reached) => ({
        async readPage(after) {
          const connection = inner.connection();
          const page = inner.readPage(after);
          const isLate = (await settleWithin(page, 2_000)) === timedOut;
          if (!isLate || connection.isInReply !== true) return await page;
          reached();
          return [];
        },
      }),
      exclusive,
    ),
  },
  {
    id: "late-write-unfenced",
    title: "writes on another connection than the one with its lock, and without a condition",
    breaks: ["CONC-014", "CORE-120"],
    mayFail: ["CONC-015"],
    says: /the server got the rest later.* instead of later_/,
    make: remote((inner, { connect }, reached) => {
      const locking = inner.connection();
      return {
        async commit(transaction) {
          if (locking.isClosed) return "unlocked";
          reached();
          const writing = connect();
          try {
            return await apiOf(writing.send).commit({ ...transaction, isFenced: false });
          } finally {
            writing.close();
          }
        },
      };
    }, exclusive),
  },
  {
    id: "timeout-is-failure",
    title: "says that a write did not happen when it has only timed out",
    breaks: ["CONC-015"],
    says: /"timeout" and outcome none/,
    make: remote(
      (inner, _handle, reached) => ({
        async commit(transaction) {
          const result = await settleWithin(inner.commit(transaction), 4_000);
          if (result !== timedOut) return result;
          reached();
          throw new BackendError("timeout", "the write timed out", { outcome: "none" });
        },
      }),
      shared,
    ),
  },
  {
    id: "write-lock-never-expires",
    title: "locks the store for each write, for as long as the connection lasts",
    breaks: ["CONC-016"],
    hangs: true,
    says: /another handle could not write/,
    make: remote((_inner, { connect, store }, reached) => {
      let last: Promise<unknown> = Promise.resolve();
      return {
        commit(transaction) {
          const committing = last.then(async () => {
            const connection = connect();
            const api = apiOf(connection.send);
            try {
              while (!(await api.lock(store))) await wait(5).then(reached);
              return await api.commit(transaction);
            } finally {
              connection.close();
            }
          });
          last = committing.catch(() => {});
          return committing;
        },
      };
    }, shared),
  },
  {
    id: "failed-sync-is-current",
    title: "answers sync with the last position that it knows if the request fails",
    breaks: ["EXT-020"],
    mayFail: ["CORE-027", "CORE-121", "CORE-122", "CONC-014", "CONC-015"],
    make: remote((inner, _handle, reached) => {
      let known = 0;
      return {
        async sync() {
          try {
            known = await inner.sync();
          } catch {
            reached();
          }
          return known;
        },
      };
    }, shared),
  },
  {
    id: "failed-get-is-not-found",
    title: "says that a resource does not exist when its server does not answer",
    breaks: ["EXT-020"],
    says: /during a get .* no network fault explains/,
    make: aboveRemote((inner, reached) => ({
      get: (ref, ...rest) =>
        inner.get(ref, ...rest).catch((error: unknown) => {
          if (!BackendError.is(error, "unavailable")) throw error;
          reached();
          throw new BackendError("not_found", "no such resource", { verb: "get", ref });
        }),
    })),
  },
  {
    id: "failed-snapshot-is-empty",
    title: "returns an empty snapshot when its server does not answer",
    breaks: ["EXT-020"],
    says: /the snapshot lacks/,
    make: aboveRemote((inner, reached) => ({
      snapshot: (options) =>
        inner.snapshot(options).catch((error: unknown) => {
          if (!BackendError.is(error, "unavailable")) throw error;
          reached();
          return encodeSnapshot([]);
        }),
    })),
  },
  {
    id: "failed-watch-stays-silent",
    title: "returns a watch without events when it cannot start one",
    breaks: ["EXT-020"],
    hangs: true,
    says: /during the start of a watch.* watch did not catch up/,
    make: aboveRemote((inner, reached) => ({
      async watch(kind, namespace, ...rest) {
        for (let watched = namespace; ; watched = "empty") {
          try {
            return await inner.watch(kind, watched, ...rest);
          } catch (error) {
            if (!BackendError.is(error, "unavailable")) throw error;
            reached();
            await wait(10);
          }
        }
      },
    })),
  },
  {
    id: "retries-never-reset",
    title: "gives up after 30 failed writes, however many succeeded in between",
    breaks: ["CORE-121"],
    mayFail: ["CONC-014"],
    hangs: true,
    says: /after \d\d faults on one handle/,
    make: remote((inner, _handle, reached) => {
      let failures = 0;
      return {
        async commit(transaction) {
          if (failures >= 30) {
            reached();
            throw new BackendError("unavailable", "too many attempts", { outcome: "none" });
          }
          return await inner.commit(transaction).catch((error: unknown) => {
            failures++;
            throw error;
          });
        },
      };
    }, shared),
  },
  {
    id: "script-loaded-once",
    title: "loads its script for deletes once, although the server forgets it in a restart",
    breaks: ["CORE-122"],
    hangs: true,
    says: /a delete did not work/,
    make: remote((inner, { api }, reached) => {
      let loadedIn: number | undefined;
      return {
        async commit(transaction) {
          if (transaction.deletes.length === 0) return await inner.commit(transaction);
          const run = await api.restarts();
          loadedIn ??= run;
          if (loadedIn === run) return await inner.commit(transaction);
          reached();
          throw new BackendError("unavailable", "there is no such script", { outcome: "none" });
        },
      };
    }),
  },
  {
    id: "history-known-by-position",
    title: "notices a rollback only while the position is lower than its own",
    breaks: ["EXT-021"],
    hangs: true,
    make: remote((_inner, _handle, reached) => ({
      isOtherHistory() {
        reached();
        return false;
      },
    })),
  },
];
