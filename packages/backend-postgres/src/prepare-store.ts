/** Finds or creates the tables and a store's row. */

import { randomBytes } from "node:crypto";
import { BackendError } from "@engenho/sdk";
import { escapeIdentifier } from "pg";
import type { Settings } from "./client/address.ts";
import type { Connection } from "./client/connection.ts";
import { stateOf } from "./client/errors.ts";
import { clockPosition } from "./procedure.ts";
import { definitions, schemaVersion } from "./schema.ts";

/** The SQLSTATEs of a client that another has beaten to creating the same thing. */
const lostRaces = new Set<string | undefined>(["23505", "40001", "42710", "42P06", "42P07"]);

/** One attempt may lose the race for the tables, and one that for the row. */
const maxAttempts = 4;

interface PreparedStore {
  /** False in a schema that an earlier release created. */
  readonly hasCountColumns: boolean;
}

/** @throws BackendError `not_found`, or `unsupported` for the tables of a newer release. */
export async function prepareStore(
  connection: Connection,
  settings: Settings,
  create: boolean,
): Promise<PreparedStore> {
  for (let attempt = 1; ; attempt++) {
    try {
      const found = await findStore(connection, settings, create);
      if (found !== undefined) return found;
      const place = `the schema "${settings.schema}" of the database "${settings.database}"`;
      throw new BackendError(
        "not_found",
        `there is no store "${settings.store}" in ${place}: check the address`,
      );
    } catch (error) {
      if (attempt === maxAttempts || !lostRaces.has(stateOf((error as Error).cause))) throw error;
    }
  }
}

/** Looks before it creates, because even `IF NOT EXISTS` needs rights that most roles lack. */
async function findStore(
  connection: Connection,
  settings: Settings,
  create: boolean,
): Promise<PreparedStore | undefined> {
  const schema = escapeIdentifier(settings.schema);
  const [found] = await connection.query<{ has_schema: boolean; has_tables: boolean }>(
    `SELECT pg_is_in_recovery() AS standby, to_regnamespace($1) IS NOT NULL AS has_schema,
       to_regclass($1 || '.engenho_format') IS NOT NULL AS has_tables`,
    [schema],
  );
  if (found?.has_tables !== true) {
    if (!create) return undefined;
    // One message is one transaction. Of several clients, all but one fail at its start.
    await connection.query(
      `${found?.has_schema === true ? "" : `CREATE SCHEMA ${schema};`}
       CREATE TABLE ${schema}.engenho_format (version integer PRIMARY KEY);
       ${definitions(schema)}`,
    );
  }
  const [format] = await connection.query<{ version: number | null }>(
    `SELECT max(version) AS version FROM ${schema}.engenho_format`,
  );
  if (format?.version === null) {
    const reason = `the table ${schema}.engenho_format is empty, as during a restore: let that finish, or repeat it`;
    throw new BackendError("unavailable", reason);
  }
  if (format?.version !== schemaVersion) {
    const problem = `the schema ${schema} has version ${format?.version}, and this release supports version ${schemaVersion}`;
    throw new BackendError("unsupported", `${problem}: upgrade @engenho/backend-postgres`);
  }
  const findRow = async (): Promise<PreparedStore | undefined> => {
    const [row] = await connection.query<PreparedStore>(
      `SELECT to_jsonb(head) ? 'entry_count' AS "hasCountColumns"
       FROM ${schema}.engenho_stores AS head WHERE store = $1`,
      [settings.store],
    );
    return row;
  };
  const existing = await findRow();
  if (existing !== undefined || !create) return existing;
  await connection.query(
    `INSERT INTO ${schema}.engenho_stores VALUES ($1, ${clockPosition}, $2) ON CONFLICT DO NOTHING`,
    [settings.store, randomBytes(8).toString("hex")],
  );
  return await findRow();
}
