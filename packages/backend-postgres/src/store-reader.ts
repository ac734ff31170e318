/** Reads one store's entries and log. */

import type {
  LoadedStore,
  LogHead,
  LogRecord,
  Position,
  Revision,
  StoreChange,
} from "@engenho/sdk";
import { PageSize } from "@engenho/sdk/internal";
import { escapeIdentifier, escapeLiteral } from "pg";
import type { Settings } from "./client/address.ts";
import type { Connection } from "./client/connection.ts";
import { longRead } from "./client/time-limits.ts";
import { expectedEntries, hiddenEntries } from "./entry-count.ts";
import { entryOf, referenceOf, revisionOf, storeRemoved } from "./rows.ts";

const pageRecords = 1_000;
const maxPageBytes = 2 * 1024 * 1024;

interface HeadRow {
  readonly position: string;
  readonly commit_id: string;
}

interface CountedHeadRow extends HeadRow {
  /** Null if there is no current count, or if no policy applies to this role. */
  readonly expected: number | null;
}

interface EntryRow {
  readonly position: null;
  readonly key: string;
  readonly revision: Revision;
  readonly envelope: Uint8Array;
}

interface LogRow extends HeadRow {
  readonly previous: string;
  readonly previous_commit_id: string;
  readonly key: string;
  readonly envelope: Uint8Array | null;
}

export class StoreReader {
  readonly #connection: Connection;
  readonly #schema: string;
  readonly #store: string;
  readonly #timeoutMs: number;
  readonly #pageSize = new PageSize(maxPageBytes);

  constructor(connection: Connection, { schema, store, timeoutMs }: Settings) {
    this.#connection = connection;
    this.#schema = escapeIdentifier(schema);
    this.#store = store;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * One statement sees one snapshot, and the server streams its rows.
   *
   * @throws BackendError `permission_denied` if row-level security hides entries.
   */
  async load(signal: AbortSignal | undefined): Promise<LoadedStore> {
    const store = escapeLiteral(this.#store);
    const sql = `SELECT pg_is_in_recovery() AS standby, position, commit_id,
         ${expectedEntries(this.#schema, "head")} AS expected,
         NULL AS key, NULL AS revision, NULL AS envelope
       FROM ${this.#schema}.engenho_stores AS head WHERE store = ${store}
       UNION ALL
       SELECT pg_is_in_recovery(), NULL, NULL, NULL, key, revision, envelope
       FROM ${this.#schema}.engenho_entries WHERE store = ${store}`;
    const script = longRead(sql, this.#timeoutMs);
    const rows = await this.#connection.query<CountedHeadRow | EntryRow>(script, [], { signal });
    const entries = rows
      .filter((row) => row.position === null)
      .map(({ key, revision, envelope }) => entryOf(key, revision, envelope));
    const head = rows.find((row) => row.position !== null);
    const expected = head?.expected ?? 0;
    if (entries.length < expected) throw hiddenEntries(entries.length, expected);
    return { ...headOf(head), entries, consistent: true };
  }

  async latest(signal: AbortSignal): Promise<LogHead> {
    const sql = `SELECT pg_is_in_recovery() AS standby, position, commit_id
       FROM ${this.#schema}.engenho_stores WHERE store = $1`;
    const [row] = await this.#pageSize.measureLatency(() =>
      this.#connection.query<HeadRow>(sql, [this.#store], { signal }),
    );
    return headOf(row);
  }

  async readAfter(position: Position, signal: AbortSignal): Promise<readonly LogRecord[]> {
    const sql = `WITH page AS (
         SELECT * FROM ${this.#schema}.engenho_log WHERE store = $1 AND position > $2
         ORDER BY position LIMIT ${pageRecords})
       SELECT pg_is_in_recovery() AS standby, position, previous, commit_id, previous_commit_id,
         key, envelope
       FROM page WHERE logged_bytes <= (SELECT min(logged_bytes) FROM page) + $3
       ORDER BY position`;
    const values = [this.#store, position, this.#pageSize.bytes];
    const rows = await this.#pageSize.measure(
      () => this.#connection.query<LogRow>(sql, values, { signal }),
      loggedBytes,
    );
    return rows.map((row) => ({
      ...headOf(row),
      previous: BigInt(row.previous),
      previousCommitId: row.previous_commit_id,
      changes: [changeOf(row)],
    }));
  }
}

/** Counts as the column `logged_bytes` does. */
function loggedBytes(rows: readonly LogRow[]): number {
  return rows.reduce(
    (sum, { key, envelope }) => sum + (envelope?.length ?? 0) + key.length + 200,
    0,
  );
}

function headOf(row: HeadRow | undefined): LogHead {
  if (row === undefined) throw storeRemoved();
  return { position: BigInt(row.position), commitId: row.commit_id };
}

function changeOf({ key, envelope, position, commit_id }: LogRow): StoreChange {
  if (envelope === null) return { type: "remove", ref: referenceOf(key) };
  return { type: "put", entry: entryOf(key, revisionOf(BigInt(position), commit_id), envelope) };
}
