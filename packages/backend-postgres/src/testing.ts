/** The conformance suite's scratch stores, which share the tables of the store under test. */

import type { PluginTesting } from "@engenho/sdk";
import { escapeIdentifier } from "pg";
import { readAddress, type Settings } from "./client/address.ts";
import { Connection } from "./client/connection.ts";
import { Dialer } from "./client/dialer.ts";
import { stateOf } from "./client/errors.ts";
import { keyOf } from "./rows.ts";

const undefinedTable = "42P01";

export const testing: PluginTesting = {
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
    await run(address, statement).catch((error: Error) => {
      if (stateOf(error.cause) !== undefinedTable) throw error;
    });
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
  const settings = settingsOf(address);
  const connection = new Connection(new Dialer(settings), 60_000);
  try {
    await connection.query(statement(escapeIdentifier(settings.schema)), [
      settings.store,
      ...values,
    ]);
  } finally {
    await connection.close();
  }
}
