/** An exclusive store on better-sqlite3, with atomic restores. */

import { join } from "node:path";
import { BackendError, createBackend, type Driver, type StoredEntry } from "@engenho/sdk";
import Database from "better-sqlite3";
import { embeddedSubject } from "./embedded-subject.ts";
import { entryOf, keyOf, valueOf } from "./layout.ts";

function openDatabase(directory: string): Database.Database {
  const db = new Database(join(directory, "store.db"), { timeout: 0 });
  try {
    return db.exec(`PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; BEGIN EXCLUSIVE;
      CREATE TABLE IF NOT EXISTS entries (key TEXT PRIMARY KEY, value BLOB); COMMIT`);
  } catch (cause) {
    db.close();
    if (!(cause instanceof Database.SqliteError) || cause.code !== "SQLITE_BUSY") throw cause;
    throw new BackendError("locked", "another handle has the store open", { verb: "open", cause });
  }
}

function driverOf(db: Database.Database): Driver {
  const select = db.prepare<[], { key: string; value: Buffer }>("SELECT * FROM entries");
  const insert = db.prepare("REPLACE INTO entries VALUES (?, ?)");
  const remove = db.prepare("DELETE FROM entries WHERE key = ?");
  const put = (entry: StoredEntry): void => void insert.run(keyOf(entry.ref), valueOf(entry));
  const replaceAll = db.transaction((entries: readonly StoredEntry[]) => {
    db.exec("DELETE FROM entries");
    for (const entry of entries) put(entry);
  });
  return {
    load: async () => ({ entries: select.all().map(({ key, value }) => entryOf(key, value)) }),
    put: async (entry) => put(entry),
    remove: async (ref) => void remove.run(keyOf(ref)),
    replaceAll: async (entries) => replaceAll(entries),
    close: async () => void db.close(),
  };
}

export default embeddedSubject({
  name: "better-sqlite3",
  open: async (directory) =>
    await createBackend(driverOf(openDatabase(directory)), {
      name: "better-sqlite3",
      capabilities: { durability: "process", sharing: "exclusive" },
    }),
  async truncate(directory, ref) {
    const db = openDatabase(directory);
    const cut = "UPDATE entries SET value = substr(value, 1, length(value) - 10) WHERE key = ?";
    db.prepare(cut).run(keyOf(ref));
    db.close();
  },
});
