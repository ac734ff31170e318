import { DatabaseSync } from "node:sqlite";
import {
  BackendError,
  createBackend,
  type Driver,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";

const keyOf = ({ kind, name, namespace }: ResourceRef) => JSON.stringify({ kind, name, namespace });

export async function openSqlite(file: string, defaultNamespace?: string) {
  const db = new DatabaseSync(file);
  try {
    db.exec(`PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE;
      CREATE TABLE IF NOT EXISTS entries (key TEXT PRIMARY KEY, envelope BLOB, revision TEXT); COMMIT`);
  } catch (cause) {
    db.close();
    const isBusy = (cause as { errcode?: number }).errcode === 5;
    throw isBusy
      ? new BackendError("locked", `${file} is open in another process`, { cause })
      : cause;
  }
  const driver: Driver = {
    async load() {
      const rows = db.prepare("SELECT * FROM entries").all();
      const entries = rows.map(
        ({ key, ...rest }) => ({ ref: JSON.parse(`${key}`), ...rest }) as StoredEntry,
      );
      return { entries };
    },
    async put({ ref, envelope, revision }) {
      db.prepare("REPLACE INTO entries VALUES (?, ?, ?)").run(keyOf(ref), envelope, revision);
    },
    async remove(ref) {
      db.prepare("DELETE FROM entries WHERE key = ?").run(keyOf(ref));
    },
    close: async () => db.close(),
  };
  const capabilities = { durability: "process", sharing: "exclusive" } as const;
  return await createBackend(driver, { name: "sqlite", capabilities, defaultNamespace });
}
