/** The statements of a batch and of a restore. Each function runs inside one transaction. */

import type { BatchedWrite, StoredEntry, Written } from "../backend/index.ts";
import type { Revision } from "../contract/index.ts";
import { lockHead, positionAfter, type Store, updateHead } from "./head.ts";
import { partsOf } from "./parts.ts";
import { bufferOf, idOf, integerOf, keyOf, newCommitId, revisionOf, textOf } from "./rows.ts";
import { columns } from "./schema.ts";
import { type Session, transferMs } from "./session.ts";
import type { SqlValue } from "./sql-system.ts";
import { trimLog, wholeLogMs } from "./trim-log.ts";

/** About what a row takes besides its reference and envelope. */
const rowBytes = 200;

/** Takes at most seven statements, for any number of writes. An empty batch only trims. */
export async function writeBatch(
  session: Session,
  store: Store,
  batch: readonly BatchedWrite[],
): Promise<readonly (Written | "conflict")[]> {
  const writes = batch.map((write) => ({ ...write, ...namesOf(write) }));
  const before = await lockHead(session, store);
  const stored = await findEntries(
    session,
    store,
    writes.map(({ id }) => id),
  );

  const commitId = newCommitId();
  const now = BigInt(Date.now());
  const results: (Written | "conflict")[] = [];
  const replacedIds: string[] = [];
  const entryRows: SqlValue[][] = [];
  const logRows: SqlValue[][] = [];
  let replacedBytes = 0n;
  let head = before;
  for (const { id, key, entry, expected } of writes) {
    const found = stored.get(id);
    if (expected !== undefined && expected !== (found?.revision ?? "absent")) {
      results.push("conflict");
      continue;
    }
    const { position: previous, commitId: previousCommitId, loggedBytes } = head;
    const position = positionAfter(previous);
    const revision = revisionOf(position, commitId);
    const envelope = entry === undefined ? null : bufferOf(entry.envelope);
    const replaced = found !== undefined;
    if (replaced) replacedIds.push(id);
    replacedBytes += found?.bytes ?? 0n;
    if (entry !== undefined) entryRows.push(entryRow({ id, key }, revision, entry));
    logRows.push([position, commitId, previous, previousCommitId, loggedBytes, now, key, envelope]);
    results.push({ position, commitId, previous, previousCommitId, revision, replaced });
    const size = BigInt(rowBytes + key.length + (envelope?.length ?? 0));
    head = { position, commitId, loggedBytes: loggedBytes + size, trimmedMs: before.trimmedMs };
  }

  // Every dialect has another upsert, so a replaced entry is deleted and inserted.
  if (replacedIds.length > 0) {
    await session.execute(
      `DELETE FROM engenho_sql_entries WHERE store_id = ? AND id IN ${placeholders(replacedIds.length)}`,
      [store.id, ...replacedIds],
      transferMs(replacedBytes),
    );
  }
  await insert(session, store, "engenho_sql_entries", entryRows);
  await insert(session, store, "engenho_sql_log", logRows);
  head = await trimLog(session, store, before, head);
  if (head !== before) await updateHead(session, store, head);
  return results;
}

/** Empties the log, so that every handle finds a gap and reloads. */
export async function replaceStore(
  session: Session,
  store: Store,
  entries: readonly StoredEntry[],
): Promise<Written> {
  const head = await lockHead(session, store);
  const written = { position: positionAfter(head.position), commitId: newCommitId() };
  const revision = revisionOf(written.position, written.commitId);
  const [size] = await session.select(
    `SELECT COALESCE(SUM(envelope_bytes + ${rowBytes}), 0) AS total_bytes
     FROM engenho_sql_entries WHERE store_id = ?`,
    [store.id],
    wholeLogMs(head),
  );
  const extraMs = transferMs(integerOf(size, "total_bytes")) + wholeLogMs(head);
  for (const table of Object.keys(columns))
    await session.execute(`DELETE FROM ${table} WHERE store_id = ?`, [store.id], extraMs);
  for (const { items } of partsOf(store.system, entries, ({ envelope }) => envelope.length)) {
    const rows = items.map((entry) => entryRow(namesOf(entry), revision, entry));
    await insert(session, store, "engenho_sql_entries", rows);
  }
  await updateHead(session, store, { ...head, ...written });
  return written;
}

/** What the tables call a resource. */
interface Names {
  readonly id: string;
  readonly key: string;
}

function namesOf({ ref }: BatchedWrite | StoredEntry): Names {
  const key = keyOf(ref);
  return { id: idOf(key), key };
}

function entryRow({ id, key }: Names, revision: Revision, { envelope }: StoredEntry): SqlValue[] {
  return [id, key, revision, BigInt(envelope.length), bufferOf(envelope)];
}

async function findEntries(
  session: Session,
  store: Store,
  ids: readonly string[],
): Promise<ReadonlyMap<string, { revision: string; bytes: bigint }>> {
  if (ids.length === 0) return new Map();
  const rows = await session.select(
    `SELECT id, revision, envelope_bytes FROM engenho_sql_entries
     WHERE store_id = ? AND id IN ${placeholders(ids.length)}`,
    [store.id, ...ids],
  );
  return new Map(
    rows.map((row) => [
      textOf(row, "id"),
      { revision: textOf(row, "revision"), bytes: integerOf(row, "envelope_bytes") },
    ]),
  );
}

async function insert(
  session: Session,
  store: Store,
  table: keyof typeof columns,
  rows: readonly SqlValue[][],
): Promise<void> {
  if (rows.length === 0) return;
  const tuples = rows.map((row) => placeholders(1 + row.length)).join(", ");
  const values = rows.flatMap((row) => [store.id, ...row]);
  const envelopes = values.filter((value) => value instanceof Uint8Array);
  await session.execute(
    `INSERT INTO ${table} (store_id, ${columns[table]}) VALUES ${tuples}`,
    values,
    transferMs(envelopes.reduce((bytes, { length }) => bytes + length, 0)),
  );
}

function placeholders(count: number): string {
  return `(${"?, ".repeat(count - 1)}?)`;
}
