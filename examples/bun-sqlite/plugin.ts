/** A plugin for addresses such as `sqlite:./shop`, on Bun's own SQLite client. */

import { Database } from "bun:sqlite";
import { copyFileSync, existsSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import {
  BackendError,
  type BackendPlugin,
  createBackend,
  type Driver,
  invalidAddress,
  parseAddress,
  type ResourceRef,
} from "@engenho/sdk";

interface Row {
  readonly key: string;
  readonly envelope: Uint8Array;
  readonly revision: string;
}

function createDriver(db: Database): Driver {
  return {
    async load() {
      const rows = db.query<Row, []>("SELECT * FROM entries").all();
      return { entries: rows.map(({ key, ...rest }) => ({ ref: JSON.parse(key), ...rest })) };
    },
    async put({ ref, envelope, revision }) {
      db.run("REPLACE INTO entries VALUES (?, ?, ?)", [keyOf(ref), envelope, revision]);
    },
    async remove(ref) {
      db.run("DELETE FROM entries WHERE key = ?", [keyOf(ref)]);
    },
    close: async () => db.close(),
  };
}

function keyOf({ kind, name, namespace }: ResourceRef): string {
  return JSON.stringify({ kind, name, namespace });
}

function prepareTable(db: Database, create: boolean): void {
  if (db.query("SELECT 1 FROM sqlite_schema WHERE name = 'entries'").get() !== null) return;
  // A command that only reads must not add a table to another program's database.
  if (!create) throw new BackendError("not_found", "the database is not a store");
  db.run("CREATE TABLE entries (key TEXT PRIMARY KEY, envelope BLOB, revision TEXT)");
}

function openExclusively(file: string, create: boolean): Database {
  // Stores hold Secrets, and SQLite would let every user read a new file.
  if (!existsSync(file)) writeFileSync(file, "", { flag: "a", mode: 0o600 });
  const db = new Database(file);
  try {
    db.run("PRAGMA locking_mode = EXCLUSIVE");
    db.run("BEGIN EXCLUSIVE");
    prepareTable(db, create);
    db.run("COMMIT");
    return db;
  } catch (cause) {
    db.close();
    if ((cause as { code?: string }).code !== "SQLITE_BUSY") throw cause;
    throw new BackendError("locked", `${file} is open in another process`, { cause });
  }
}

function fileOf(address: string, base = "."): string {
  const { target } = parseAddress(address, {});
  if (target === "") throw invalidAddress("write sqlite:./store");
  return resolve(base, target);
}

export const plugin: BackendPlugin = {
  version: 1,
  parse(address, { base }) {
    const file = fileOf(address, base);
    return {
      key: file,
      async open({ create, defaultNamespace }) {
        if (!create && !existsSync(file)) throw new BackendError("not_found", "no such file");
        return await createBackend(createDriver(openExclusively(file, create)), {
          name: "bun-sqlite",
          defaultNamespace,
          capabilities: { durability: "process", sharing: "exclusive" },
        });
      },
    };
  },
  testing: {
    scratch: (address, name) => `${address}.${name}`,
    async destroy(address) {
      for (const suffix of ["", "-journal"]) rmSync(fileOf(address) + suffix, { force: true });
    },
    copy: async (from, to) => copyFileSync(fileOf(from), fileOf(to)),
    async truncate(address, ref) {
      using db = new Database(fileOf(address));
      db.run("UPDATE entries SET envelope = substr(envelope, 1, 20) WHERE key = ?", [keyOf(ref)]);
    },
  },
};
