/** A shared store on a log table. Replace SQLite with your database, one statement at a time. */

import { randomUUID } from "node:crypto";
import type { DatabaseSync } from "node:sqlite";
import { batchWrites, withPolling } from "@engenho/sdk";
import type {
  BatchedWrite,
  Driver,
  LoadedStore,
  LogHead,
  LogRecord,
  ResourceRef,
  Revision,
  StoredEntry,
  Written,
} from "@engenho/sdk";

export const tables = `
  CREATE TABLE IF NOT EXISTS head AS SELECT 1 AS position, hex(randomblob(16)) AS commitId;
  CREATE TABLE IF NOT EXISTS entries (key TEXT PRIMARY KEY, envelope BLOB, revision TEXT);
  CREATE TABLE IF NOT EXISTS log (position INTEGER PRIMARY KEY, commitId TEXT,
    previousCommitId TEXT, key TEXT, envelope BLOB, revision TEXT)`;

/** A handle that falls further behind reloads. With large manifests, trim by bytes and age too. */
const keptRecords = 5_000n;

/** A page of the log must arrive within seconds, also on a slow link. */
const pageBytes = 128 * 1024;

type HeadRow = { position: number; commitId: string };
type EntryRow = { key: string; envelope: Uint8Array; revision: Revision };
type LogRow = HeadRow & { previousCommitId: string } & (EntryRow | { key: string; envelope: null });

export function createMyBackendDriver(db: DatabaseSync): Driver {
  return withPolling(
    {
      load: async () => load(db),
      ...batchWrites(async (writes) => writeMany(db, writes)),
      close: async () => db.close(),
    },
    {
      latest: async () => readHead(db),
      readAfter: async (position) => readAfter(db, position),
    },
  );
}

/**
 * Reads the head and the entries in one snapshot. An entry that is newer than the head would stay
 * in the cache if a failover lost it.
 *
 * On a server, set a timeout in your client. The SDK has none for the first load. Also reconnect
 * here, unless your client does: after a rollback, the SDK does not poll until a load succeeds.
 */
function load(db: DatabaseSync): LoadedStore {
  db.exec("BEGIN"); // on a server: one statement, or the isolation level REPEATABLE READ
  try {
    const head = readHead(db);
    const rows = db.prepare("SELECT * FROM entries").all() as EntryRow[];
    return { ...head, entries: rows.map(entryOf), consistent: true };
  } finally {
    if (db.isTransaction) db.exec("ROLLBACK");
  }
}

function readAfter(db: DatabaseSync, position: bigint): LogRecord[] {
  const page = db.prepare("SELECT * FROM log WHERE position > ? ORDER BY position LIMIT ?");
  return (page.all(position, pageLength(db, position)) as LogRow[]).map(recordOf);
}

/** Counts the records that fit a page. A larger one travels alone. */
function pageLength(db: DatabaseSync, after: bigint): number {
  const fitting = db.prepare(`SELECT count(*) AS records FROM (
      SELECT sum(size) OVER (ORDER BY position) AS bytes
      FROM (SELECT position, coalesce(length(envelope), 0) AS size
        FROM log WHERE position > ? ORDER BY position LIMIT 100) AS later
    ) AS sizes WHERE bytes <= ?`);
  const { records } = fitting.get(after, pageBytes) as { records: number };
  return Math.max(1, records);
}

/**
 * On a server, make this one request, such as a stored procedure. Otherwise a client that vanishes
 * before its COMMIT keeps the lock, and blocks every other writer.
 */
function writeMany(db: DatabaseSync, writes: readonly BatchedWrite[]): (Written | "conflict")[] {
  db.exec("BEGIN IMMEDIATE"); // on a server: SELECT * FROM head FOR UPDATE
  try {
    const commitId = randomUUID();
    const results = writes.map((write) => writeOne(db, write, commitId));
    db.prepare("DELETE FROM log WHERE position <= ?").run(readHead(db).position - keptRecords);
    db.exec("COMMIT");
    return results;
  } finally {
    // Also after a failed COMMIT, or reads would show its writes. The suite does not test this.
    if (db.isTransaction) db.exec("ROLLBACK");
  }
}

function writeOne(db: DatabaseSync, write: BatchedWrite, commitId: string): Written | "conflict" {
  const key = keyOf(write.ref);
  const found = db.prepare("SELECT revision FROM entries WHERE key = ?").get(key)?.["revision"];
  if (write.expected !== undefined && write.expected !== (found ?? "absent")) return "conflict";

  const { position: previous, commitId: previousCommitId } = readHead(db);
  const position = previous + 1n;
  // Never the position alone: after a failover that loses writes, positions are used again.
  const revision = `${position}-${commitId}` as Revision;
  const row = [key, write.entry?.envelope ?? null, revision];
  if (write.entry === undefined) db.prepare("DELETE FROM entries WHERE key = ?").run(key);
  else db.prepare("REPLACE INTO entries VALUES (?, ?, ?)").run(...row);
  const append = db.prepare("INSERT INTO log VALUES (?, ?, ?, ?, ?, ?)");
  append.run(position, commitId, previousCommitId, ...row);
  db.prepare("UPDATE head SET position = ?, commitId = ?").run(position, commitId);
  const replaced = found !== undefined;
  return { position, previous, commitId, previousCommitId, revision, replaced };
}

function readHead(db: DatabaseSync): LogHead {
  const { position, commitId } = db.prepare("SELECT * FROM head").get() as HeadRow;
  return { position: BigInt(position), commitId };
}

function recordOf(row: LogRow): LogRecord {
  return {
    position: BigInt(row.position),
    commitId: row.commitId,
    previousCommitId: row.previousCommitId,
    changes: [
      row.envelope === null
        ? { type: "remove", ref: JSON.parse(row.key) as ResourceRef }
        : { type: "put", entry: entryOf(row) },
    ],
  };
}

function entryOf({ key, envelope, revision }: EntryRow): StoredEntry {
  return { ref: JSON.parse(key) as ResourceRef, envelope, revision };
}

/** It can have more than 3,000 bytes. If your database cannot index that, index its hash. */
export function keyOf({ kind, name, namespace }: ResourceRef): string {
  return JSON.stringify({ kind, name, namespace });
}
