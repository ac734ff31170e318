/** Finds out, without a write, whether a failed request can still change what readers see. */

import { escapeIdentifier } from "pg";
import type { Settings } from "./client/address.ts";
import type { Connection } from "./client/connection.ts";
import type { ServerProcess } from "./client/examine.ts";

/** A request that has failed, and might still commit. */
export interface LostRequest {
  /** The fence that it names. */
  readonly fence: number;
  readonly commitId: string;
  /** The process that it was sent to. Undefined behind a pooler. */
  readonly serverProcess: ServerProcess | undefined;
}

/** True if its process has ended, and has left no commit that a synchronous standby may lack. */
export async function isOutcomeFinal(
  connection: Connection,
  { schema, store }: Settings,
  { commitId, serverProcess }: LostRequest,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  if (serverProcess === undefined) return false;
  // The start of another role's process is hidden, so that one counts as running.
  const running = await connection.query(
    `SELECT FROM pg_stat_activity
     WHERE pid = $1 AND coalesce(extract(epoch FROM backend_start) <= $2, true)`,
    [serverProcess.pid, serverProcess.seenAt],
    { signal },
  );
  if (running.length > 0) return false;
  // A second statement, because its snapshot must be from after the end of the process.
  const tables = escapeIdentifier(schema);
  const unconfirmed = await connection.query(
    `SELECT WHERE current_setting('synchronous_standby_names') <> '' AND (
       EXISTS (SELECT FROM ${tables}.engenho_stores WHERE store = $1 AND commit_id = $2) OR
       EXISTS (SELECT FROM ${tables}.engenho_log WHERE store = $1 AND previous_commit_id = $2))`,
    [store, commitId],
    { signal },
  );
  return unconfirmed.length === 0;
}
