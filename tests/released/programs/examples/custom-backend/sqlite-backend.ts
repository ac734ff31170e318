/** A backend on one SQLite file. The driver only stores entries; `createBackend` does the rest. */

import { DatabaseSync } from "node:sqlite";
import {
  BackendError,
  createBackend,
  type Driver,
  type ResourceRef,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";

/** Opens or creates the store in this file. Acknowledged writes survive a process crash. */
export async function openSqliteBackend(path: string): Promise<StoreBackend> {
  const db = openExclusively(path);
  const select = db.prepare("SELECT kind, namespace, name, envelope, revision FROM resources");
  const insert = db.prepare("INSERT OR REPLACE INTO resources VALUES (?, ?, ?, ?, ?)");
  const remove = db.prepare("DELETE FROM resources WHERE kind = ? AND namespace = ? AND name = ?");
  const driver: Driver = {
    load: async () => ({ entries: (select.all() as Row[]).map(entryOf) }),
    put: async ({ ref, envelope, revision }) => {
      insert.run(...keyOf(ref), envelope, revision);
    },
    remove: async (ref) => {
      remove.run(...keyOf(ref));
    },
    close: async () => db.close(),
  };
  const capabilities = { durability: "process", sharing: "exclusive" } as const;
  return createBackend(driver, { name: "sqlite", capabilities });
}

/** A valid namespace is never empty, so an empty string can mean cluster-scoped. */
const keyOf = ({ kind, namespace = "", name }: ResourceRef) => [kind, namespace, name] as const;

type Row = Record<"kind" | "namespace" | "name", string> & Omit<StoredEntry, "ref">;

function entryOf({ kind, namespace, name, envelope, revision }: Row): StoredEntry {
  return { ref: namespace === "" ? { kind, name } : { kind, name, namespace }, envelope, revision };
}

function openExclusively(path: string): DatabaseSync {
  const db = new DatabaseSync(path);
  try {
    db.exec(`PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE;
      CREATE TABLE IF NOT EXISTS resources (kind TEXT, namespace TEXT, name TEXT,
        envelope BLOB, revision TEXT, PRIMARY KEY (kind, namespace, name)) WITHOUT ROWID;
      COMMIT`);
    return db;
  } catch (cause) {
    db.close();
    if ((cause as { errcode?: number }).errcode !== 5) throw cause; // 5 is SQLITE_BUSY
    throw new BackendError("locked", `${path} is locked by another handle: close that one first`, {
      verb: "open",
      cause,
    });
  }
}
