import { DatabaseSync } from "node:sqlite";
import { BackendError, createBackend, withPolling } from "@engenho/sdk";
import type { Expected, ResourceRef, Revision, StoredEntry } from "@engenho/sdk";

type Row = { key: string; envelope: Uint8Array; revision: Revision; position: number };

const keyOf = ({ kind, name, namespace }: ResourceRef) => JSON.stringify({ kind, name, namespace });
const entryOf = ({ key, envelope, revision }: Row) => ({
  ref: JSON.parse(key),
  envelope,
  revision,
});

export function openShared(file: string, defaultNamespace?: string) {
  const db = new DatabaseSync(file, { timeout: 10_000 });
  db.exec(`CREATE TABLE IF NOT EXISTS entries (key PRIMARY KEY, envelope, revision);
    CREATE TABLE IF NOT EXISTS log (position PRIMARY KEY, key, envelope, revision);
    CREATE TABLE IF NOT EXISTS counter AS SELECT 0 AS position`);
  const latest = () => BigInt((db.prepare("SELECT * FROM counter").get() as Row).position);

  async function write(ref: ResourceRef, expected: Expected, entry?: StoredEntry) {
    const row = [keyOf(ref), entry?.envelope ?? null, entry?.revision ?? null];
    db.exec("BEGIN IMMEDIATE");
    try {
      db.exec("UPDATE counter SET position = position + 1");
      const position = latest();
      const old = db.prepare("DELETE FROM entries WHERE key = ? RETURNING *").get(keyOf(ref));
      if (expected !== undefined && expected !== (old?.["revision"] ?? "absent"))
        throw new BackendError("conflict", "revision mismatch");
      if (entry) db.prepare("INSERT INTO entries VALUES (?, ?, ?)").run(...row);
      db.prepare("INSERT INTO log VALUES (?, ?, ?, ?)").run(position, ...row);
      db.prepare("DELETE FROM log WHERE position < ?").run(position - 10_000n);
      db.exec("COMMIT");
      return { position, replaced: old !== undefined };
    } finally {
      if (db.isTransaction) db.exec("ROLLBACK");
    }
  }

  const driver = withPolling(
    {
      async load() {
        const position = latest(); // before the entries
        const rows = db.prepare("SELECT * FROM entries").all() as Row[];
        return { position, entries: rows.map(entryOf) };
      },
      put: (entry, expected) => write(entry.ref, expected, entry),
      remove: (ref, expected) => write(ref, expected),
      close: async () => db.close(),
    },
    {
      latest: async () => latest(),
      async readAfter(position) {
        const query = db.prepare(
          "SELECT * FROM log WHERE position > ? ORDER BY position LIMIT 100",
        );
        return (query.all(position) as Row[]).map((row) => ({
          position: BigInt(row.position),
          changes: [
            row.envelope === null
              ? { type: "remove", ref: JSON.parse(row.key) }
              : { type: "put", entry: entryOf(row) },
          ],
        }));
      },
    },
  );
  const capabilities = { durability: "process" } as const;
  return createBackend(driver, { name: "sqlite", capabilities, defaultNamespace });
}
