/** A small key-value server with the features that real drivers rely on: pages, a log and locks. */

import type { ResourceRef, Revision } from "@engenho/sdk";

/** One stored value. The keys of all stores share one space. */
export interface Row {
  readonly key: string;
  readonly ref: ResourceRef;
  readonly envelope: Uint8Array;
  /** Keeps revisions apart when a rollback has freed their positions. */
  readonly writeId?: string | undefined;
}

export interface StoredRow extends Row {
  /** The position of the commit that wrote it. */
  readonly position: number;
}

/** Changes that happen together, if the conditions hold. */
export interface Transaction {
  readonly store: string;
  /** The revision that this key must have. */
  readonly condition?: { readonly key: string; readonly revision: Revision | "absent" } | undefined;
  /** Whether the session must hold the store's lock. */
  readonly isFenced: boolean;
  /** Deletes every key with this prefix first. */
  readonly clear?: string | undefined;
  readonly deletes: readonly string[];
  readonly puts: readonly Row[];
}

export interface LogRecord {
  /** Unlike a position, it is not used again after a rollback. */
  readonly id: number;
  /** The id of the record before it, unless that was already discarded. */
  readonly previousId: number | undefined;
  readonly position: number;
  readonly deletes: readonly ResourceRef[];
  readonly puts: readonly StoredRow[];
}

/** The part of a store's log after some position. */
export interface LogTail {
  /** The position of the latest commit. */
  readonly head: number;
  readonly records: readonly LogRecord[];
}

/** The requests of the server. */
export interface Api {
  /** Returns up to `limit` rows with this prefix, in the order of their keys. */
  range(prefix: string, after: string, limit: number): Promise<readonly StoredRow[]>;
  /** Returns the position of the store's latest commit. */
  head(store: string): Promise<number>;
  /** Returns the new position, or why nothing changed. */
  commit(transaction: Transaction): Promise<number | "conflict" | "unlocked">;
  /** Waits until the store's position is not `from`. */
  readLog(store: string, from: number): Promise<LogTail>;
  /** Takes the store's lock until the session ends. Returns false if another session has it. */
  lock(store: string): Promise<boolean>;
  /** Returns how often the server has restarted. */
  restarts(): Promise<number>;
}

export function revisionOf({
  position,
  writeId = "",
}: Pick<StoredRow, "position" | "writeId">): Revision {
  return `r${position}-${writeId}` as Revision;
}

export class Server {
  readonly rows: Map<string, StoredRow> = new Map();
  readonly logs: Map<string, LogTail> = new Map();
  restarts = 0;
  #commits = 0;
  readonly #locks = new Map<string, AbortSignal>();
  readonly #waiting = new Map<string, PromiseWithResolvers<void>>();

  /** The requests of one session, which ends when the signal aborts. */
  session(ended: AbortSignal): Api {
    return {
      range: async (prefix, after, limit) =>
        this.rowsWith(prefix)
          .filter(({ key }) => key > after)
          .toSorted((a, b) => (a.key < b.key ? -1 : 1))
          .slice(0, limit),
      head: async (store) => this.logOf(store).head,
      commit: async (transaction) => this.#commit(transaction, ended),
      readLog: async (store, from) => {
        while (this.logOf(store).head === from) await this.#nextChange(store);
        const { head, records } = this.logOf(store);
        return { head, records: records.filter(({ position }) => position > from) };
      },
      restarts: async () => this.restarts,
      lock: async (store) => {
        if (this.#locks.get(store)?.aborted === false) return false;
        this.#locks.set(store, ended);
        return true;
      },
    };
  }

  rowsWith(prefix: string): StoredRow[] {
    return [...this.rows.values()].filter(({ key }) => key.startsWith(prefix));
  }

  logOf(store: string): LogTail {
    return this.logs.get(store) ?? { head: 0, records: [] };
  }

  /** Replaces a store's log, and wakes its readers. */
  setLog(store: string, log: LogTail): void {
    this.logs.set(store, log);
    this.#waiting.get(store)?.resolve();
    this.#waiting.delete(store);
  }

  /** Removes a store. Its readers are dropped without an answer. */
  drop(store: string, prefix: string): void {
    for (const { key } of this.rowsWith(prefix)) this.rows.delete(key);
    for (const map of [this.logs, this.#locks, this.#waiting]) map.delete(store);
  }

  #nextChange(store: string): Promise<void> {
    const waiting = this.#waiting.get(store) ?? Promise.withResolvers<void>();
    this.#waiting.set(store, waiting);
    return waiting.promise;
  }

  #commit(transaction: Transaction, session: AbortSignal): number | "conflict" | "unlocked" {
    const { store, condition, clear } = transaction;
    if (transaction.isFenced && this.#locks.get(store) !== session) return "unlocked";
    if (condition !== undefined) {
      const row = this.rows.get(condition.key);
      if (condition.revision !== (row === undefined ? "absent" : revisionOf(row)))
        return "conflict";
    }
    const { head, records } = this.logOf(store);
    const position = head + 1;
    const puts = transaction.puts.map((row) => ({ ...row, position }));
    const cleared = clear === undefined ? [] : this.rowsWith(clear).map(({ key }) => key);
    const kept = new Set(puts.map(({ key }) => key));
    const deleted = [...cleared, ...transaction.deletes]
      .filter((key) => !kept.has(key))
      .flatMap((key) => this.rows.get(key) ?? []);
    for (const { key } of deleted) this.rows.delete(key);
    for (const row of puts) this.rows.set(row.key, row);
    const record = {
      id: ++this.#commits,
      previousId: records.at(-1)?.id,
      position,
      puts,
      deletes: deleted.map(({ ref }) => ref),
    };
    this.setLog(store, { head: position, records: [...records, record] });
    return position;
  }
}
