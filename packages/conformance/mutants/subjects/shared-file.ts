/** A shared store in one SQLite file. Its calls are synchronous, so only processes can race. */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Subject } from "@engenho/conformance";
import {
  BackendError,
  createBackend,
  type Driver,
  type Expected,
  type LogRecord,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type StoredEntry,
  withPolling,
  type Written,
} from "@engenho/sdk";
import type { Reached } from "../mutant.ts";

/** The store's subdirectory, by which a child process recognizes it. */
const sharedFileName = "shared-file";

type Row = { position: number; key: string; envelope: Uint8Array | null; revision: Revision };

const openDeferred: Subject["open"] = ({ directory }) => openSharedFile(directory, "DEFERRED");

/** The subject with which a child process opens the store of the mutant. */
const childSubject: Subject = { name: sharedFileName, open: openDeferred, reopen: openDeferred };

// oxlint-disable-next-line import/no-default-export -- The suite loads a default export.
export default childSubject;

/** Its transactions ask for the write lock only after their first read. */
export function lockingLate(reached: Reached): Subject {
  const open: Subject["open"] = (context) => {
    // The bug takes effect in a child process, which cannot report that.
    reached();
    return openDeferred(context);
  };
  return { ...childSubject, open, module: import.meta.url };
}

export async function openSharedFile(
  directory: string,
  transactions: "DEFERRED" | "IMMEDIATE",
): Promise<StoreBackend> {
  mkdirSync(join(directory, sharedFileName), { recursive: true });
  const db = new DatabaseSync(join(directory, sharedFileName, "store.db"), { timeout: 10_000 });
  db.exec(`PRAGMA synchronous = OFF;
    CREATE TABLE IF NOT EXISTS log (position INTEGER PRIMARY KEY, key, envelope, revision);
    CREATE INDEX IF NOT EXISTS byKey ON log (key, position)`);
  const select = (rest: string, ...values: readonly (string | bigint)[]): Row[] =>
    db.prepare(`SELECT * FROM log ${rest}`).all(...values) as Row[];
  const latest = (): bigint => BigInt(select("ORDER BY position DESC LIMIT 1")[0]?.position ?? 0);

  async function write(
    ref: ResourceRef,
    expected: Expected,
    entry?: StoredEntry,
  ): Promise<Written> {
    const key = JSON.stringify({ kind: ref.kind, name: ref.name, namespace: ref.namespace });
    db.exec(`BEGIN ${transactions}`);
    try {
      const [old] = select("WHERE key = ? ORDER BY position DESC LIMIT 1", key);
      if (expected !== undefined && expected !== (old?.revision ?? "absent"))
        throw new BackendError("conflict", "revision mismatch");
      const position = latest() + 1n;
      const insert = db.prepare("INSERT INTO log VALUES (?, ?, ?, ?)");
      insert.run(position, key, entry?.envelope ?? null, entry?.revision ?? null);
      // In place of a disk's delay, which lets other processes run even on one core.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
      db.exec("COMMIT");
      return { position, replaced: Boolean(old?.envelope) };
    } finally {
      if (db.isTransaction) db.exec("ROLLBACK");
    }
  }

  const driver: Driver = withPolling(
    {
      async load() {
        const position = latest();
        const rows = select("WHERE position IN (SELECT MAX(position) FROM log GROUP BY key)");
        return { position, entries: rows.flatMap((row) => entryOf(row) ?? []) };
      },
      put: (entry, expected) => write(entry.ref, expected, entry),
      remove: (ref, expected) => write(ref, expected),
      close: async () => db.close(),
    },
    {
      latest: async () => latest(),
      readAfter: async (position) =>
        select("WHERE position > ? ORDER BY position LIMIT 100", position).map(recordOf),
    },
  );
  return await createBackend(driver, {
    name: sharedFileName,
    capabilities: { durability: "process" },
  });
}

function entryOf({ key, envelope, revision }: Row): StoredEntry | undefined {
  return envelope === null ? undefined : { ref: JSON.parse(key), envelope, revision };
}

function recordOf(row: Row): LogRecord {
  const entry = entryOf(row);
  return {
    position: BigInt(row.position),
    changes: [entry ? { type: "put", entry } : { type: "remove", ref: JSON.parse(row.key) }],
  };
}
