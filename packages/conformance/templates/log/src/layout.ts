/** Creates the tables, and refuses those of a later release. Migrations belong here too. */

import type { DatabaseSync } from "node:sqlite";
import { BackendError } from "@engenho/sdk";
import { tables } from "./driver.ts";

/** Raise it when the tables change, and test that with `conformance --previous`. */
const layoutVersion = 1;

/** If this throws, close the connection, which rolls its transaction back. */
export function prepareLayout(
  db: DatabaseSync,
  { create }: { readonly create: boolean; readonly readOnly: boolean },
): void {
  if (create && versionOf(db) === undefined) {
    db.exec("BEGIN IMMEDIATE");
    // Another process may have been faster.
    if (versionOf(db) === undefined) db.exec(`${tables}; PRAGMA user_version = ${layoutVersion}`);
    db.exec("COMMIT");
  }
  const version = versionOf(db);
  if (version === undefined) throw new BackendError("not_found", "the database is not a store");
  if (version !== layoutVersion)
    throw new BackendError("unsupported", `the store has layout ${version}: upgrade this plugin`);
}

/** Undefined if there is no store yet. A store without a version has version 1. */
function versionOf(db: DatabaseSync): number | undefined {
  const hasTables = db.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'log'").get();
  const version = Number(db.prepare("PRAGMA user_version").get()?.["user_version"]);
  return version || (hasTables ? 1 : undefined);
}
