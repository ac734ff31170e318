/** Opens a my-backend store. */

import { existsSync, writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { createMyBackendDriver } from "./driver.ts";
import { prepareLayout } from "./layout.ts";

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
  if (!create && !existsSync(location))
    throw new BackendError("not_found", "the store does not exist: check the address");
  // Stores hold Secrets, and SQLite would let every user read a new file.
  if (!existsSync(location)) writeFileSync(location, "", { flag: "a", mode: 0o600 });
  const db = new DatabaseSync(location, { timeout: 10_000 });
  try {
    // Unlike a read-only connection, this one can still roll back a crashed transaction.
    if (readOnly) db.exec("PRAGMA query_only = ON");
    prepareLayout(db, { create, readOnly });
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
