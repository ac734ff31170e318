/** Finds or creates the tables and a store's row. */

import { BackendError } from "../contract/index.ts";
import type { Settings } from "./address.ts";
import type { Connection } from "./connection.ts";
import { means } from "./errors.ts";
import { insertHead, positionAfter } from "./head.ts";
import { idOf, integerOf, newCommitId } from "./rows.ts";
import { schemaStatements, schemaVersion } from "./schema.ts";
import type { Session } from "./session.ts";
import type { SqlSystem } from "./sql-system.ts";

/**
 * Looks before it creates, because even `IF NOT EXISTS` needs a right that many users lack. A
 * client that loses a race gets a conflict, and the connection then starts over.
 *
 * @throws BackendError `not_found`, or `unsupported` for the tables of a newer release.
 */
export async function prepareStore(
  connection: Connection,
  system: SqlSystem,
  { store, database }: Settings,
  create: boolean,
): Promise<void> {
  async function prepare(session: Session): Promise<void> {
    const hasTables = await checkTables(session);
    const find = "SELECT pos FROM engenho_sql_stores WHERE store_id = ?";
    if (hasTables && (await session.select(find, [idOf(store)])).length > 0) return;
    if (!create) {
      const problem = `there is no store ${JSON.stringify(store)} in the database ${JSON.stringify(database)}`;
      throw new BackendError("not_found", `${problem}: check the address`);
    }
    if (!hasTables) await createTables(session, system);
    await insertHead(session, store, {
      position: positionAfter(0n),
      commitId: newCommitId(0),
      loggedBytes: 0n,
      trimmedMs: BigInt(Date.now()),
    });
  }

  await connection.run(prepare).catch((cause: unknown) => {
    throw means(cause, "missing") ? new BackendError("not_found", cause.reason, { cause }) : cause;
  });
}

/**
 * Returns whether the tables exist. Call it outside a transaction.
 *
 * @throws BackendError `unsupported` if they have another version.
 */
async function checkTables(session: Session): Promise<boolean> {
  const [row] = await session
    .select("SELECT version FROM engenho_sql_format ORDER BY version DESC")
    .catch((error: unknown) => {
      if (!means(error, "missing")) throw error;
      return [];
    });
  if (row === undefined) return false;
  const version = integerOf(row, "version");
  if (version === BigInt(schemaVersion)) return true;
  const problem = `the tables have version ${version}, and this release supports version ${schemaVersion}`;
  throw new BackendError("unsupported", `${problem}: upgrade @engenho/sdk`);
}

async function createTables(session: Session, system: SqlSystem): Promise<void> {
  try {
    for (const statement of schemaStatements(system)) await session.execute(statement);
  } catch (cause) {
    if (!means(cause, "denied")) throw cause;
    const advice = "have an administrator run the SQL in the plugin's schemaSql property";
    throw new BackendError("permission_denied", `${cause.problem}: ${advice}`, { cause });
  }
  // Another client may have been faster, and may be a later release.
  await checkTables(session);
}
