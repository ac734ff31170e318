/** Mutants that cannot tell two histories of a store apart. */

import { createBackend, type LogRecord, withPolling, type Written } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import { bodyLimit } from "../subjects/body-limit.ts";
import { driverOf, eventOf } from "../subjects/remote/driver.ts";
import { remote, remoteSubject } from "../subjects/remote/subject.ts";

type Ids = Pick<LogRecord, "commitId" | "previousCommitId">;

export const commitIdMutants: readonly Mutant[] = [
  {
    id: "revision-is-position",
    title: "makes a revision from the position alone",
    breaks: ["EXT-023"],
    says: /both gave the revision/,
    make: remote((_inner, _handle, reached) => ({
      writeIdOf() {
        reached();
        return undefined;
      },
    })),
  },
  {
    id: "record-lacks-previous-commit-id",
    title: "leaves previousCommitId out of the records of its log",
    breaks: ["EXT-023"],
    mayFail: ["EXT-021"],
    says: /a record of `readAfter` has no `previousCommitId`/,
    make: polled({ inRecords: { previousCommitId: undefined } }),
  },
  {
    id: "write-lacks-commit-id",
    title: "leaves commitId out of the result of a write",
    breaks: ["EXT-023"],
    mayFail: ["EXT-021"],
    says: /the result of a write has no `commitId`/,
    make: polled({ inWrites: { commitId: undefined } }),
  },
];

/** A polled log with commit ids, of which these are replaced. */
function polled({ inRecords, inWrites }: { inRecords?: Ids; inWrites?: Ids }): Mutant["make"] {
  return (reached) =>
    remoteSubject({
      backendOf(handle) {
        const { api, store } = handle;
        const inner = driverOf(handle);
        const recordsAfter = async (position: bigint): Promise<LogRecord[]> => {
          reached();
          const { records } = await api.readLog(store, Number(position));
          return records.map((each) => ({
            ...eventOf(each),
            commitId: String(each.id),
            previousCommitId: each.previousId?.toString(),
          }));
        };
        const withId = async (written: Written | void): Promise<Written> => {
          const position = written?.position ?? 0n;
          const records = await recordsAfter(position - 1n);
          const commitId = records.find((each) => each.position === position)?.commitId;
          return { ...written, commitId, ...inWrites };
        };
        const driver = withPolling(
          {
            ...inner,
            put: (entry, expected, signal) => inner.put(entry, expected, signal).then(withId),
            remove: (ref, expected, signal) => inner.remove(ref, expected, signal).then(withId),
          },
          {
            latest: async () => BigInt(await api.head(store)),
            readAfter: async (position) =>
              (await recordsAfter(position)).map((each) => ({ ...each, ...inRecords })),
            pollMs: 20,
          },
        );
        const capabilities = { ...bodyLimit, durability: "process" } as const;
        return createBackend(driver, { name: "polled", capabilities });
      },
    });
}
