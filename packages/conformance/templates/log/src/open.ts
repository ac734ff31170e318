/** Opens a my-backend store. */

import { existsSync, writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { createMyBackendDriver, tables } from "./driver.ts";

/** Raise it when the tables change, and migrate older stores in `prepareLayout`. */
const layoutVersion = 1;

/** Add what your system needs, such as a URL or a client. */
export interface MyBackendOptions {
  /** The database file. */
  readonly location: string;
  /** Whether to create a store that does not exist. Default: true. */
  readonly create?: boolean;
  /** Whether to change nothing, and refuse writes. Default: false. */
  readonly readOnly?: boolean | undefined;
  /** The namespace of manifests that name none. */
  readonly defaultNamespace?: string;
}

/** Opens the store. If opening fails, release every connection before you throw. */
export async function openMyBackend(options: MyBackendOptions): Promise<StoreBackend> {
  const { location, readOnly = false, defaultNamespace } = options;
  const create = options.create !== false && !readOnly;
  if (!create && !existsSync(location)) throw noStore();
  // Stores hold Secrets, and SQLite would let every user read a new file.
  if (!existsSync(location)) writeFileSync(location, "", { flag: "a", mode: 0o600 });
  const db = new DatabaseSync(location, { timeout: 10_000 });
  try {
    // Unlike a read-only connection, this one can still roll back a crashed transaction.
    if (readOnly) db.exec("PRAGMA query_only = ON");
    prepareLayout(db, create);
  } catch (error) {
    db.close();
    throw error;
  }
  return await createBackend(createMyBackendDriver(db), {
    name: "my-backend",
    defaultNamespace,
    capabilities: { durability: "process" },
    // Gives all servers on one store the same resource versions.
    positions: { of: (revision) => BigInt(revision.slice(0, revision.indexOf("-"))) },
  });
}

function prepareLayout(db: DatabaseSync, create: boolean): void {
  if (create && storedVersion(db) === 0) {
    db.exec("BEGIN IMMEDIATE");
    // Another process may have been faster.
    if (storedVersion(db) === 0) db.exec(`${tables}; PRAGMA user_version = ${layoutVersion}`);
    db.exec("COMMIT");
  }
  // A store without a version has version 1.
  const version = storedVersion(db) || 1;
  if (version !== layoutVersion)
    throw new BackendError("unsupported", `the store has layout ${version}: upgrade this plugin`);
  if (!db.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'entries'").get()) throw noStore();
}

function storedVersion(db: DatabaseSync): number {
  return Number(db.prepare("PRAGMA user_version").get()?.["user_version"]);
}

function noStore(): BackendError {
  return new BackendError("not_found", "the store does not exist: check the address");
}
