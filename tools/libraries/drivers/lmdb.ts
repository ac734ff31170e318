/** A shared store on LMDB, whose handles poll a log. */

import { createHash } from "node:crypto";
import {
  BackendError,
  createBackend,
  type Driver,
  type Expected,
  type LogRecord,
  type ResourceRef,
  type StoredEntry,
  withPolling,
  type Written,
} from "@engenho/sdk";
import { open, type RootDatabase } from "lmdb";
import { embeddedSubject } from "./embedded-subject.ts";
import { keyOf } from "./layout.ts";

const keptRecords = 1_000;

/** It has the head's position, and keys that start with "entry" or "log". */
function openDatabase(directory: string): RootDatabase {
  return open({ path: directory, noSubdir: false });
}

/** LMDB's keys are limited to about 2,000 bytes. */
function entryKey(ref: ResourceRef): string[] {
  return ["entry", createHash("sha256").update(keyOf(ref)).digest("hex")];
}

function driverOf(db: RootDatabase): Driver {
  const head = (): number => (db.get("head") as number | undefined) ?? 0;
  const write = async (
    ref: ResourceRef,
    expected: Expected,
    entry?: StoredEntry,
  ): Promise<Written> =>
    db.transactionSync(() => {
      const old = db.get(entryKey(ref)) as StoredEntry | undefined;
      if (expected !== undefined && expected !== (old?.revision ?? "absent"))
        throw new BackendError("conflict", "revision mismatch");
      const position = head() + 1;
      if (entry === undefined) db.removeSync(entryKey(ref));
      else db.putSync(entryKey(ref), entry);
      db.putSync(["log", position], entry ? { type: "put", entry } : { type: "remove", ref });
      db.removeSync(["log", position - keptRecords]);
      db.putSync("head", position);
      return { position: BigInt(position), replaced: old !== undefined };
    });
  /** A read would otherwise use the snapshot of an earlier one. */
  const current = async <T>(read: () => T): Promise<T> => {
    db.resetReadTxn();
    return read();
  };
  const readAfter = (position: bigint): LogRecord[] =>
    [
      ...db.getRange({ start: ["log", Number(position) + 1], end: ["log", Infinity], limit: 100 }),
    ].map(({ key, value }) => ({
      position: BigInt((key as [string, number])[1]),
      changes: [value],
    }));
  return withPolling(
    {
      load: () =>
        current(() => {
          const range = db.getRange({ start: ["entry", ""], end: ["entry", "g"] });
          return { position: BigInt(head()), entries: [...range].map(({ value }) => value) };
        }),
      put: ({ ref, envelope, revision }, expected) =>
        write(ref, expected, { ref, envelope, revision }),
      remove: (ref, expected) => write(ref, expected),
      close: () => db.close(),
    },
    {
      latest: () => current(() => BigInt(head())),
      readAfter: (position) => current(() => readAfter(position)),
    },
  );
}

export default embeddedSubject({
  name: "lmdb",
  open: async (directory) =>
    await createBackend(driverOf(openDatabase(directory)), {
      name: "lmdb",
      capabilities: { durability: "process" },
    }),
  async truncate(directory, ref) {
    const db = openDatabase(directory);
    const entry = db.get(entryKey(ref)) as StoredEntry;
    db.putSync(entryKey(ref), { ...entry, envelope: entry.envelope.subarray(0, -10) });
    await db.close();
  },
});
