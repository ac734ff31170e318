/** The storage: one SQLite row per resource. */

import { DatabaseSync } from "node:sqlite";
import { BackendError, type ErrorCode, type ResourceRef, type Revision } from "@engenho/sdk";
import { decodeEnvelope } from "./wire.ts";

export type Row = { ref: ResourceRef; envelope: Uint8Array; revision: Revision };

export class Rows {
  /** The number of readable rows. Callers of `put` and `remove` keep it up to date. */
  count: number;
  /** The labels of corrupt rows. Callers of `put` and `remove` keep it up to date. */
  readonly damaged: Set<string>;
  readonly #db: DatabaseSync;

  constructor(path: string) {
    this.#db = new DatabaseSync(path);
    try {
      // WAL with synchronous = NORMAL gives "process" durability: a commit is written but not
      // fsynced.
      this.#db.exec(`PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL;
        PRAGMA synchronous = NORMAL; BEGIN EXCLUSIVE;
        CREATE TABLE IF NOT EXISTS resources (kind TEXT, namespace TEXT, name TEXT,
          envelope BLOB, revision TEXT, PRIMARY KEY (kind, namespace, name)) WITHOUT ROWID;
        COMMIT`);
      const rows = this.find();
      const damaged = rows.filter((row) => !isReadable(row));
      this.damaged = new Set(damaged.map(({ ref }) => labelOf(ref)));
      this.count = rows.length - this.damaged.size;
    } catch (error) {
      this.#db.close();
      throw error;
    }
  }

  /**
   * Returns rows in list order, filtered by kind, namespace ("" for none) and name, as far as they
   * are given.
   */
  find(...fields: readonly string[]): Row[] {
    const columns = ["kind = ?", "namespace = ?", "name = ?"].slice(0, fields.length);
    // SQLite compares text by its UTF-8 bytes, which is the order that lists require.
    const query = `SELECT * FROM resources WHERE ${["TRUE", ...columns].join(" AND ")}
      ORDER BY kind, namespace, name`;
    const found = this.#db.prepare(query).all(...fields) as (Omit<Row, "ref"> & Fields)[];
    return found.map(({ kind, namespace, name, envelope, revision }) => {
      const ref = namespace === "" ? { kind, name } : { kind, name, namespace };
      return { ref, envelope, revision };
    });
  }

  put({ ref: { kind, namespace = "", name }, envelope, revision }: Row): void {
    const insert = this.#db.prepare("INSERT OR REPLACE INTO resources VALUES (?, ?, ?, ?, ?)");
    insert.run(kind, namespace, name, envelope, revision);
  }

  remove({ kind, namespace = "", name }: ResourceRef): void {
    const query = "DELETE FROM resources WHERE kind = ? AND namespace = ? AND name = ?";
    this.#db.prepare(query).run(kind, namespace, name);
  }

  replaceAll(rows: readonly Row[]): void {
    this.#db.exec("BEGIN; DELETE FROM resources");
    try {
      for (const row of rows) this.put(row);
      this.#db.exec("COMMIT");
      this.count = rows.length;
      this.damaged.clear();
    } catch (error) {
      // SQLite has already rolled back if the disk is full.
      if (this.#db.isTransaction) this.#db.exec("ROLLBACK");
      throw error;
    }
  }

  close(): void {
    if (this.#db.isOpen) this.#db.close();
  }
}

/** A unique label for a reference, used as a key and in messages. */
export const labelOf = ({ kind, namespace, name }: ResourceRef) =>
  JSON.stringify([kind, namespace, name]);

function isReadable({ envelope }: Row): boolean {
  try {
    return decodeEnvelope(envelope) !== undefined;
  } catch {
    return false;
  }
}

type Fields = Record<"kind" | "namespace" | "name", string>;

/** SQLite's primary result codes that describe the environment rather than a bug. */
const codes = new Map<number, ErrorCode>([
  [5, "locked"], // by another handle, in this process or another
  [8, "permission_denied"],
  [10, "unavailable"], // disk I/O error
  [11, "corrupt"],
  [13, "no_space"],
  [14, "unavailable"],
  [26, "corrupt"],
]);

/** Converts a SQLite error to a BackendError. */
export function sqliteFailure(error: unknown): unknown {
  if (!(error instanceof Error) || !("errcode" in error)) return error;
  const code = codes.get(Number(error.errcode) & 255); // the higher bits are the extended result code
  return code === undefined ? error : new BackendError(code, error.message, { cause: error });
}
