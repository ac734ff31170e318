/** Finds out whether a plugin keeps manifests out of the text of its statements. */

import { Buffer } from "node:buffer";
import type { BackendError } from "../contract/index.ts";
import { rulesOf } from "./dialect.ts";
import { pluginBug } from "./errors.ts";
import type { Session } from "./session.ts";
import type { SqlSystem } from "./sql-system.ts";

/**
 * Sends a harmless value, if the dialect has a probe. Call it outside a transaction.
 *
 * @throws BackendError `internal` if the value does not arrive as a parameter.
 */
export async function checkValues(session: Session, system: SqlSystem): Promise<void> {
  const probe = rulesOf(system).inline?.bytes.probe;
  if (probe === undefined) return;
  const rows = await session.select(probe, [Buffer.from("probe")]).catch(async (error: unknown) => {
    // Clients that drop values fail in many ways. Unlike a broken connection, they then still work.
    await session.select("SELECT 1").catch(() => Promise.reject(error));
    return [];
  });
  if (rows.length === 0) throw valuesNotPassed();
}

function valuesNotPassed(): BackendError {
  const wrong = "query: async (sql) => (await db.query(sql)).rows";
  const right = "query: async (sql, values) => (await db.query(sql, values)).rows";
  return pluginBug(
    "query must send its values to the server as parameters, because PostgreSQL logs the text of " +
      `statements (with pg, change the line "${wrong}" to "${right}")`,
  );
}
