/** A store's row, which names its last write. Its lock orders the writers. */

import type { LogHead, Position } from "../backend/index.ts";
import { unavailable } from "./errors.ts";
import {
  checkPrimary,
  escapeText,
  idOf,
  integerOf,
  primaryColumn,
  type Row,
  textOf,
} from "./rows.ts";
import type { Session } from "./session.ts";
import type { SqlSystem } from "./sql-system.ts";

/** One store in the tables. */
export interface Store {
  readonly system: SqlSystem;
  readonly id: string;
}

export interface Head extends LogHead {
  /** The size of all records that the log has ever had. */
  readonly loggedBytes: bigint;
  /** When the log was last trimmed, in milliseconds since 1970. */
  readonly trimmedMs: bigint;
}

/** A second more than a dialect's limit, so that the server's error comes first. */
const lockWaitMs = 4_000;

/** Positions are clients' resource versions, so a promoted replica must not reuse the lost ones. */
export function positionAfter(previous: Position): Position {
  const microseconds = BigInt(Date.now()) * 1_000n;
  return microseconds > previous ? microseconds : previous + 1n;
}

export async function readHead(session: Session, store: Store): Promise<Head> {
  return headOf(await session.select(selectHead(store), [store.id]));
}

export async function lockHead(session: Session, store: Store): Promise<Head> {
  return headOf(await session.select(`${selectHead(store)} FOR UPDATE`, [store.id], lockWaitMs));
}

/** Returns the head once no transaction has its lock. Call it outside a transaction. */
export async function awaitHead(session: Session, store: Store): Promise<Head> {
  if (!session.canQueue) return await lockHead(session, store);
  // The limit on the wait needs a transaction. In one request, a vanished client keeps no lock.
  await session.begin();
  await session.queue(`${selectHead(store)} FOR UPDATE`, [store.id], lockWaitMs);
  await session.queue("ROLLBACK");
  return await readHead(session, store);
}

export async function updateHead(session: Session, store: Store, head: Head): Promise<void> {
  await session.queue(
    `UPDATE engenho_sql_stores SET pos = ?, commit_id = ?, logged_bytes = ?, trimmed_ms = ?
     WHERE store_id = ?`,
    [head.position, head.commitId, head.loggedBytes, head.trimmedMs, store.id],
  );
}

export async function insertHead(session: Session, name: string, head: Head): Promise<void> {
  await session.execute(
    `INSERT INTO engenho_sql_stores (store_id, name, pos, commit_id, logged_bytes, trimmed_ms)
     VALUES (?, ?, ?, ?, ?, ?)`,
    [idOf(name), escapeText(name), head.position, head.commitId, head.loggedBytes, head.trimmedMs],
  );
}

function selectHead({ system }: Store): string {
  return `SELECT pos, commit_id, logged_bytes, trimmed_ms, ${primaryColumn(system)}
    FROM engenho_sql_stores WHERE store_id = ?`;
}

function headOf([row]: readonly Row[]): Head {
  if (row === undefined)
    throw unavailable("the database no longer has this store: restore it, or create it again");
  checkPrimary(row);
  return {
    position: integerOf(row, "pos"),
    commitId: textOf(row, "commit_id"),
    loggedBytes: integerOf(row, "logged_bytes"),
    trimmedMs: integerOf(row, "trimmed_ms"),
  };
}
