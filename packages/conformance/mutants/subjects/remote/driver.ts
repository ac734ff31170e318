/** A correct driver for the key-value server, in parts that a bug can replace. */

import {
  BackendError,
  type Driver,
  type Expected,
  type FeedEvent,
  type ResourceRef,
  type StoreChange,
  type StoredEntry,
  StoreFailedError,
  type Written,
} from "@engenho/sdk";
import { apiOf, type Connection, connectionLost } from "./connection.ts";
import {
  type Api,
  type LogRecord,
  type LogTail,
  revisionOf,
  type Row,
  type StoredRow,
  type Transaction,
} from "./server.ts";

/** The rows in a page of a load. */
export const pageSize = 100;

/** The steps of the driver. Each calls the others through the handle's own `parts`. */
export interface Parts {
  keyOf(ref: ResourceRef): string;
  writeIdOf(entry: StoredEntry): string | undefined;
  /** The connection for requests, which is renewed if it has closed. */
  connection(): Connection;
  /** Takes the lock of an exclusive store. */
  lock(): Promise<void>;
  readPosition(): Promise<number>;
  readPage(after: string): Promise<readonly StoredRow[]>;
  readRows(): Promise<readonly StoredRow[]>;
  commit(transaction: Transaction): ReturnType<Api["commit"]>;
  /** Whether the records cannot bring a reader from `from` to the head. */
  hasGap(from: number, tail: LogTail): boolean;
  /** Whether a record follows another one than the last that the handle has seen. */
  isOtherHistory(record: LogRecord): boolean;
  follow(from: number, signal: AbortSignal): AsyncIterable<FeedEvent>;
  sync(): Promise<number>;
  close(): void;
}

/** What one handle works with. */
export interface Handle {
  readonly store: string;
  /** The start of all of the store's keys. */
  readonly prefix: string;
  readonly isExclusive: boolean;
  /** Opens another connection, which the caller must close. */
  connect(): Connection;
  /** The requests, on the current connection. */
  readonly api: Api;
  /** The parts in use, including those of a bug. */
  readonly parts: Parts;
}

export function correctParts(handle: Handle): Parts {
  const { store, prefix, api, parts } = handle;
  let current: Connection | undefined;
  let last: LogRecord | undefined;
  return {
    keyOf: ({ kind, namespace = "", name }) =>
      prefix + [kind, namespace, name].map(encodeURIComponent).join("/"),
    writeIdOf: ({ revision }) => revision,
    connection() {
      if (current === undefined || current.isClosed) current = handle.connect();
      return current;
    },
    async lock() {
      if (await api.lock(store)) return;
      parts.close();
      throw new BackendError("locked", "another handle has the store open", { verb: "open" });
    },
    readPosition: () => api.head(store),
    readPage: (after) => api.range(prefix, after, pageSize),
    async readRows() {
      const rows: StoredRow[] = [];
      for (;;) {
        const page = await parts.readPage(rows.at(-1)?.key ?? "");
        rows.push(...page);
        if (page.length < pageSize) return rows;
      }
    },
    commit: (transaction) => api.commit(transaction),
    hasGap: (from, { records }) => records[0]?.position !== from + 1,
    isOtherHistory: ({ position, previousId }) =>
      last?.position === position - 1 && previousId !== undefined && previousId !== last.id,
    async *follow(from, signal) {
      const connection = handle.connect();
      const stop = (): void => connection.close();
      signal.addEventListener("abort", stop);
      try {
        for (let position = from; !signal.aborted;) {
          const tail = await apiOf(connection.send).readLog(store, position);
          if (parts.hasGap(position, tail)) yield { type: "gap", reason: "the log has a gap" };
          // Without records, asking again would get the same answer at once.
          if (tail.records.length === 0) position = tail.head;
          for (const record of tail.records) {
            const isOtherHistory = parts.isOtherHistory(record);
            last = record;
            if (isOtherHistory)
              yield { type: "gap", reason: "the log was rewritten", isOtherHistory };
            position = record.position;
            yield eventOf(record);
          }
        }
      } finally {
        signal.removeEventListener("abort", stop);
        stop();
      }
    },
    sync: () => api.head(store),
    close: () => current?.close(),
  };
}

export function eventOf({ position, deletes, puts }: LogRecord): FeedEvent & { type: "changes" } {
  const changes = [
    ...deletes.map((ref): StoreChange => ({ type: "remove", ref })),
    ...puts.map((row): StoreChange => ({ type: "put", entry: entryOf(row) })),
  ];
  return { type: "changes", position: BigInt(position), changes };
}

function entryOf(row: StoredRow): StoredEntry {
  return { ref: row.ref, envelope: row.envelope, revision: revisionOf(row) };
}

export function driverOf({ store, prefix, isExclusive, parts }: Handle): Driver {
  const rowOf = (entry: StoredEntry): Row => {
    const { ref, envelope } = entry;
    return { key: parts.keyOf(ref), ref, envelope, writeId: parts.writeIdOf(entry) };
  };
  const conditionOf = (ref: ResourceRef, revision: Expected): Transaction["condition"] =>
    // The SDK has checked the precondition, and no other client writes to an exclusive store.
    revision === undefined || isExclusive ? undefined : { key: parts.keyOf(ref), revision };
  const commit = async (changes: Partial<Transaction>): Promise<Written> => {
    const transaction = { store, isFenced: isExclusive, deletes: [], puts: [], ...changes };
    const position = await parts.commit(transaction);
    if (position === "unlocked") throw new StoreFailedError("the lock was lost");
    if (position === "conflict") throw new BackendError("conflict", "revision mismatch");
    const writeId = transaction.puts[0]?.writeId;
    return { position: BigInt(position), revision: revisionOf({ position, writeId }) };
  };
  const following: Partial<Driver> = {
    changes: async (from, signal) => {
      if (signal.aborted) throw connectionLost();
      return parts.follow(Number(from), signal);
    },
    sync: async () => BigInt(await parts.sync()),
  };
  return {
    async load() {
      const position = BigInt(await parts.readPosition());
      return { position, entries: (await parts.readRows()).map(entryOf) };
    },
    put: (entry, expected) =>
      commit({ puts: [rowOf(entry)], condition: conditionOf(entry.ref, expected) }),
    remove: (ref, expected) =>
      commit({ deletes: [parts.keyOf(ref)], condition: conditionOf(ref, expected) }),
    replaceAll: (entries) => commit({ clear: prefix, puts: entries.map(rowOf) }),
    close: async () => parts.close(),
    ...(!isExclusive && following),
  };
}
