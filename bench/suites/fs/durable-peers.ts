/** Other key-value stores on disk, configured so that writes survive a power loss. */

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { ClassicLevel } from "classic-level";
import { open } from "lmdb";

/** The interface that the cases need from a peer. */
interface DurableStore {
  set(key: string, value: Uint8Array): Promise<unknown>;
  close(): Promise<unknown>;
}

export interface DurablePeer {
  readonly name: string;
  readonly note: string;
  readonly openStore: (directory: string) => Promise<DurableStore>;
}

export const durablePeers: readonly DurablePeer[] = [
  {
    name: "node:sqlite, WAL, synchronous=FULL",
    note: "runs one transaction for each write and blocks the event loop until it is durable, so writers never share an fsync",
    openStore: async (directory) => {
      const database = new DatabaseSync(join(directory, "store.sqlite"));
      database.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL");
      database.exec("CREATE TABLE entry (key TEXT PRIMARY KEY, value BLOB) WITHOUT ROWID");
      const insert = database.prepare("INSERT OR REPLACE INTO entry VALUES (?, ?)");
      return {
        set: async (key, value) => insert.run(key, value),
        close: async () => database.close(),
      };
    },
  },
  {
    name: "classic-level, sync: true",
    note: "appends to LevelDB's log with one fsync for each batch; it has no per-resource files and no revisions",
    openStore: async (directory) => {
      const level = new ClassicLevel<string, Uint8Array>(join(directory, "level"), {
        valueEncoding: "view",
      });
      await level.open();
      return {
        set: (key, value) => level.put(key, value, { sync: true }),
        close: () => level.close(),
      };
    },
  },
  {
    name: "lmdb, overlappingSync: false",
    note: "batches many writes into one transaction on its own thread, in one memory-mapped file",
    openStore: async (directory) => {
      const store = open<Uint8Array, string>({
        path: join(directory, "lmdb"),
        encoding: "binary",
        overlappingSync: false,
      });
      return {
        set: (key, value) => store.put(key, Buffer.from(value)),
        close: () => store.close(),
      };
    },
  },
];
