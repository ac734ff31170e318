/** The conformance suite's scratch stores, which share the tables of the store under test. */

import { setTimeout as sleep } from "node:timers/promises";
import type { PluginTesting } from "@engenho/sdk";
import { escapeIdentifier } from "pg";
import { readAddress, type Settings } from "./client/address.ts";
import { Connection } from "./client/connection.ts";
import { Dialer } from "./client/dialer.ts";
import { rootStateOf } from "./client/errors.ts";
import { keyOf } from "./rows.ts";

const undefinedTable = "42P01";
const tooManyConnections = "53300";

/** The suite refuses a lower `--max-handles`. */
const leastMaxHandles = 6;

/** By address. It is read before a run, so that leaked connections excuse nothing. */
const limits = new Map<string, ConnectionLimit | undefined>();

export const testing: PluginTesting = {
  notice: (address) =>
    `The suite uses the tables of the schema ${settingsOf(address).schema}. If it has to create them, they stay, and other roles cannot use them.`,
  async obstacle(address, { stage, maxHandles, errors }) {
    if (stage === "start") limits.set(address, await withConnection(address, tightestLimit));
    const limit = limits.get(address);
    // Two for each handle, and a few that the server still counts after they were closed.
    const needed = 2 * maxHandles + 4;
    const isRefused =
      errors[0]?.code === "unavailable" && errors.at(-1)?.code === tooManyConnections;
    if (!isRefused || limit === undefined || limit.free >= needed) return undefined;
    const fitting = Math.floor(maxHandles - (needed - limit.free) / 2);
    const orFewer = fitting >= leastMaxHandles ? ", or lower --max-handles" : "";
    return `${limit.name} leaves ${limit.free} connections, and the run may need ${needed}: raise it${orFewer}`;
  },
  scratch(address, name) {
    const [server, ...query] = address.split("?");
    const others = query
      .join("?")
      .split("&")
      .filter((pair) => pair !== "" && !pair.startsWith("store="));
    return `${server}?${[...others, `store=scratch-${name}`].join("&")}`;
  },
  async destroy(address) {
    const statement = (schema: string): string => `WITH
      entries AS (DELETE FROM ${schema}.engenho_entries WHERE store = $1),
      log AS (DELETE FROM ${schema}.engenho_log WHERE store = $1),
      staged AS (DELETE FROM ${schema}.engenho_staged WHERE store = $1)
      DELETE FROM ${schema}.engenho_stores WHERE store = $1`;
    for (let attempt = 1; ; attempt++) {
      try {
        return await run(address, statement);
      } catch (error) {
        const state = rootStateOf(error);
        if (state === undefinedTable) return;
        // A run that stops for lack of connections must still remove its stores.
        if (state !== tooManyConnections || attempt === 10) throw error;
        await sleep(50 * attempt);
      }
    }
  },
  copy(from, to) {
    const statement = (schema: string): string => `WITH
      entries AS (INSERT INTO ${schema}.engenho_entries
        SELECT $2, key_hash, key, revision, envelope FROM ${schema}.engenho_entries WHERE store = $1),
      log AS (INSERT INTO ${schema}.engenho_log
        SELECT $2, position, previous, commit_id, previous_commit_id, logged_bytes, written_at, key, envelope
        FROM ${schema}.engenho_log WHERE store = $1)
      INSERT INTO ${schema}.engenho_stores
        SELECT $2, position, commit_id, fence, logged_bytes FROM ${schema}.engenho_stores WHERE store = $1`;
    return run(from, statement, [settingsOf(to).store]);
  },
  truncate(address, ref) {
    const statement = (schema: string): string => `UPDATE ${schema}.engenho_entries
      SET envelope = substr(envelope, 1, 20) WHERE store = $1 AND key = $2`;
    return run(address, statement, [keyOf(ref)]);
  },
  compact: (address) =>
    run(address, (schema) => `DELETE FROM ${schema}.engenho_log WHERE store = $1`),
};

function settingsOf(address: string): Settings {
  return readAddress(address, { base: ".", environment: process.env });
}

/** Runs a statement whose first parameter is the store's name. */
async function run(
  address: string,
  statement: (schema: string) => string,
  values: readonly string[] = [],
): Promise<void> {
  const { schema, store } = settingsOf(address);
  const text = statement(escapeIdentifier(schema));
  await withConnection(address, (connection) => connection.query(text, [store, ...values]));
}

async function withConnection<T>(
  address: string,
  use: (open: Connection) => Promise<T>,
): Promise<T> {
  const connection = new Connection(new Dialer(settingsOf(address)), 60_000);
  try {
    return await use(connection);
  } finally {
    await connection.close();
  }
}

type ConnectionLimit = { readonly name: string; readonly free: number };

async function tightestLimit(connection: Connection): Promise<ConnectionLimit | undefined> {
  const [limit] = await connection.query<ConnectionLimit>(
    `WITH others AS (SELECT * FROM pg_stat_activity WHERE datid IS NOT NULL AND pid <> pg_backend_pid())
     SELECT name, (most - used)::integer AS free FROM pg_roles r, pg_database d, LATERAL (VALUES
       ('max_connections', current_setting('max_connections')::integer, (SELECT count(*) FROM others) +
         CASE WHEN rolsuper THEN 0 ELSE current_setting('superuser_reserved_connections')::integer END +
         -- This role and its setting exist from version 16.
         (SELECT coalesce(max(current_setting('reserved_connections', true)::integer), 0) FROM pg_roles p
          WHERE p.rolname = 'pg_use_reserved_connections' AND NOT pg_has_role(r.oid, p.oid, 'USAGE'))),
       ('the role''s CONNECTION LIMIT', rolconnlimit, (SELECT count(*) FROM others WHERE usesysid = r.oid)),
       ('the database''s CONNECTION LIMIT', datconnlimit, (SELECT count(*) FROM others WHERE datid = d.oid))
     ) AS limits (name, most, used)
     WHERE rolname = session_user AND datname = current_database()
       AND most >= 0 AND (name = 'max_connections' OR NOT rolsuper)
     ORDER BY free`,
  );
  return limit;
}
