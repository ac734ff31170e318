/** What `createSqlPlugin` needs to know about PostgreSQL, on any client. */

import type { SqlSystem } from "@engenho/sdk/sql";

export const postgresSystem: Omit<SqlSystem, "connect"> = {
  scheme: "pg",
  port: 5432,
  passwordVariable: "PGPASSWORD",
  session: [
    "SET default_transaction_isolation = 'read committed'",
    "SET idle_in_transaction_session_timeout = '10s'",
    "SET lock_timeout = '11s'",
  ],
  isPrimary: "current_setting('transaction_read_only') = 'off'",
  bytesType: "BYTEA",
  errors: {
    missing: ["42P01", "3D000"],
    conflict: ["23505", "42P07", "42710", "40P01"],
    denied: ["28000", "28P01", "42501"],
  },
};

/** Replaces each `?` by `$1`, `$2` and so on. */
export function numbered(sql: string): string {
  let count = 0;
  return sql.replaceAll("?", () => `$${++count}`);
}
