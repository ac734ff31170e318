/** The statements of a batch and of a restore. Each function runs inside one transaction. */

import type { Buffer } from "node:buffer";
import type { BatchedWrite, StoredEntry, Written } from "../backend/index.ts";
import type { Revision } from "../contract/index.ts";
import { lockHead, positionAfter, type Store, updateHead } from "./head.ts";
import { partBytes, partsOf, requestBytes, rowBytes } from "./parts.ts";
import { bufferOf, idOf, integerOf, keyOf, newCommitId, revisionOf, textOf } from "./rows.ts";
import { columns } from "./schema.ts";
import { type Session, transferMs } from "./session.ts";
import type { SqlValue } from "./sql-system.ts";
import { trimLog, wholeLogMs } from "./trim-log.ts";
import type { WholeStore } from "./whole-store.ts";

/** More bytes take more statements, but more writes do not. An empty batch only trims. */
export async function writeBatch(
  session: Session,
  store: Store,
  whole: WholeStore,
  batch: readonly BatchedWrite[],
): Promise<readonly (Written | "conflict")[]> {
  const writes = batch.map((write) => ({
    ...write,
    ...namesOf(write),
    envelope: write.entry === undefined ? null : bufferOf(write.entry.envelope),
  }));
  await session.upload(writes.map(({ envelope }) => envelope).filter((bytes) => bytes !== null));
  const before = await lockHead(session, store);
  const stored = await findEntries(
    session,
    store,
    writes.map(({ id }) => id),
  );

  const accepted = new Set(
    writes.filter(
      ({ id, expected }) =>
        expected === undefined || expected === (stored.get(id)?.revision ?? "absent"),
    ),
  );
  let entries = accepted.size > 0 ? await whole.entriesAt(session, before) : undefined;
  for (const { id, entry } of accepted)
    if (entries !== undefined) entries += Number(entry !== undefined) - Number(stored.has(id));

  const commitId = newCommitId(entries);
  const now = BigInt(Date.now());
  const results: (Written | "conflict")[] = [];
  const replacedIds: string[] = [];
  const entryRows: SqlValue[][] = [];
  const logRows: SqlValue[][] = [];
  let replacedBytes = 0n;
  let head = before;
  for (const write of writes) {
    const { id, key, envelope } = write;
    const found = stored.get(id);
    if (!accepted.has(write)) {
      if (found !== undefined) whole.conflicted(found.revision);
      results.push("conflict");
      continue;
    }
    const { position: previous, commitId: previousCommitId, loggedBytes } = head;
    const position = positionAfter(previous);
    const revision = revisionOf(position, commitId);
    const replaced = found !== undefined;
    if (replaced) replacedIds.push(id);
    replacedBytes += found?.bytes ?? 0n;
    if (envelope !== null) entryRows.push(entryRow({ id, key }, revision, envelope));
    logRows.push([position, commitId, previous, previousCommitId, loggedBytes, now, key, envelope]);
    results.push({ position, commitId, previous, previousCommitId, revision, replaced });
    const size = BigInt(rowBytes + key.length + (envelope?.length ?? 0));
    head = { position, commitId, loggedBytes: loggedBytes + size, trimmedMs: before.trimmedMs };
  }

  // Every dialect has another upsert, so a replaced entry is deleted and inserted.
  if (replacedIds.length > 0) {
    await session.queue(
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
  const written = { position: positionAfter(head.position), commitId: newCommitId(entries.length) };
  const revision = revisionOf(written.position, written.commitId);
  const [size] = await session.select(
    `SELECT COALESCE(SUM(envelope_bytes + ${rowBytes}), 0) AS total_bytes
     FROM engenho_sql_entries WHERE store_id = ?`,
    [store.id],
    wholeLogMs(head),
  );
  const extraMs = transferMs(integerOf(size, "total_bytes")) + wholeLogMs(head);
  for (const table of Object.keys(columns))
    await session.queue(`DELETE FROM ${table} WHERE store_id = ?`, [store.id], extraMs);
  // In parts, so that hashing the names of a large store does not keep the transaction idle.
  for (const { items } of partsOf(requestBytes, entries, ({ envelope }) => envelope.length)) {
    const rows = items.map((entry) => entryRow(namesOf(entry), revision, bufferOf(entry.envelope)));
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

function entryRow({ id, key }: Names, revision: Revision, envelope: Buffer): SqlValue[] {
  return [id, key, revision, BigInt(envelope.length), envelope];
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
  const maxBytes = Math.min(requestBytes, partBytes(store.system));
  for (const { items, bytes } of partsOf(maxBytes, rows, envelopeBytes)) {
    const tuples = items.map((row) => placeholders(1 + row.length)).join(", ");
    await session.queue(
      `INSERT INTO ${table} (store_id, ${columns[table]}) VALUES ${tuples}`,
      items.flatMap((row) => [store.id, ...row]),
      transferMs(bytes),
    );
  }
}

function envelopeBytes(row: readonly SqlValue[]): number {
  return row.find((value) => value instanceof Uint8Array)?.length ?? 0;
}

function placeholders(count: number): string {
  return `(${"?, ".repeat(count - 1)}?)`;
}
