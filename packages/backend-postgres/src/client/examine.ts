/** Finds out what kind of server a new connection has reached. */

import { BackendError } from "@engenho/sdk";
import { type Client, escapeIdentifier } from "pg";
import type { Settings } from "./address.ts";
import { logicalReplica, notPrimary, stateOf } from "./errors.ts";

const insufficientPrivilege = "42501";

/** The server's process behind a connection. */
export interface ServerProcess {
  readonly pid: number;
  /** A time at which it ran, in seconds on the server's clock. A later one may get the same pid. */
  readonly seenAt: string;
}

/**
 * Throws unless the server is a usable primary. Resolves to undefined if a pooler is in between,
 * which may give each statement to another process.
 */
export async function examine(
  client: Client,
  { mustBeWritable, schema }: Settings,
): Promise<ServerProcess | undefined> {
  const { rows } = await client.query<{
    standby: boolean;
    read_only: boolean;
    pid: number;
    seen_at: string;
    version: number;
  }>(
    `SELECT pg_is_in_recovery() AS standby, pg_backend_pid() AS pid,
       extract(epoch FROM now())::text AS seen_at,
       current_setting('transaction_read_only')::boolean AS read_only,
       current_setting('server_version_num')::integer AS version`,
  );
  const [server] = rows;
  if (server?.standby !== false || (mustBeWritable && server.read_only)) throw notPrimary();
  if (server.version < 110_000)
    throw new BackendError("unsupported", "the server is older than PostgreSQL 11: upgrade it");
  if (await isSubscribed(client, schema)) throw logicalReplica();
  // A pooler makes up the process ID that it sends during the login.
  if (server.pid !== Reflect.get(client, "processID")) return undefined;
  return { pid: server.pid, seenAt: server.seen_at };
}

/** Whether an enabled subscription fills the tables. False if the role may not find that out. */
async function isSubscribed(client: Client, schema: string): Promise<boolean> {
  try {
    // Old servers hide `pg_subscription.oid` from ordinary roles, so the join goes by name.
    const { rows } = await client.query(
      `SELECT FROM pg_subscription_rel
         JOIN pg_stat_subscription ON subid = srsubid
         JOIN pg_subscription USING (subname)
         JOIN pg_database ON pg_database.oid = subdbid
       WHERE srrelid = to_regclass($1) AND subenabled AND datname = current_database()`,
      [`${escapeIdentifier(schema)}.engenho_stores`],
    );
    return rows.length > 0;
  } catch (error) {
    if (stateOf(error) === insufficientPrivilege) return false;
    throw error;
  }
}
