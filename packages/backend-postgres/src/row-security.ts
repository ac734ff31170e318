/** Notices row-level security that hides a part of a store, which PostgreSQL does silently. */

import { escapeIdentifier } from "pg";
import type { Settings } from "./client/address.ts";
import type { Connection } from "./client/connection.ts";

/**
 * A policy that looks at no column but `store`, the table's first, shows a store whole or not at
 * all. That is a way to separate tenants, and gets no warning.
 */
export async function rowSecurityWarnings(
  connection: Connection,
  { schema }: Settings,
): Promise<readonly string[]> {
  const table = `${escapeIdentifier(schema)}.engenho_entries`;
  const rows = await connection.query(
    `SELECT FROM pg_depend WHERE classid = 'pg_policy'::regclass AND refclassid = 'pg_class'::regclass
       AND refobjid = to_regclass($1) AND refobjsubid > 1 AND row_security_active(refobjid)`,
    [table],
  );
  if (rows.length === 0) return [];
  return [
    `row-level security on ${table} can hide resources from this role, so its snapshots may be incomplete: take them as a role that bypasses it, such as one with BYPASSRLS`,
  ];
}
