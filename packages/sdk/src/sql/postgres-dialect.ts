/** PostgreSQL. Nothing here outlasts a transaction, so a pooler's other clients are unaffected. */

import { Buffer } from "node:buffer";
import type { Settings } from "./address.ts";
import {
  defineDialect,
  idleLimitMs,
  lockLimitMs,
  longestMs,
  type NewSession,
  type SqlDialect,
} from "./dialect.ts";
import type { SqlValue } from "./sql-system.ts";

/**
 * Describes PostgreSQL, for any client library. Spread it into the argument of `createSqlPlugin`.
 * The default port is 5432, and the password comes from `PGPASSWORD`.
 *
 * If `query` gets no values, its text may have several statements: send it as one simple query.
 * Send any values as parameters, which keeps manifests out of the server's log. Otherwise every
 * write fails with `internal`.
 */
export const postgresDialect: SqlDialect = defineDialect(
  {
    port: 5432,
    passwordVariable: "PGPASSWORD",
    session: [],
    isPrimary: "NOT pg_is_in_recovery()",
    bytesType: "BYTEA",
    errors: {
      missing: [
        "3D000", // invalid_catalog_name
        "42P01", // undefined_table
      ],
      conflict: [
        "23505", // unique_violation
        "40001", // serialization_failure
        "40P01", // deadlock_detected
        "42710", // duplicate_object
        "42P07", // duplicate_table
      ],
      denied: [
        "28000", // invalid_authorization_specification
        "28P01", // invalid_password
        "42501", // insufficient_privilege
      ],
      full: ["53100"], // disk_full
    },
  },
  {
    setUp: awaitTables,
    begin,
    inline: {
      literal,
      bytes: {
        parameter: (index) => `$${index + 1}`,
        // set_config returns the value, which the client does not need.
        setVariable: (index) =>
          `set_config('engenho.v${index}', encode(?, 'base64'), true) IS NULL`,
        variable: (index) => `decode(current_setting('engenho.v${index}'), 'base64')`,
        // A client that fills values in by itself leaves no placeholder in the text.
        probe:
          "SELECT 1 AS bound WHERE length(?::bytea) > 0 AND strpos(current_query(), '$' || '1') > 0",
      },
    },
    lockTimeouts: ["55P03"],
  },
);

/**
 * A read that waits for a locked table outlives its client's connection. Its replacement waits
 * here, with a limit, so that connections do not pile up.
 */
async function awaitTables(session: NewSession, settings: Settings): Promise<void> {
  await session.execute(`DO $$ BEGIN
    SET LOCAL lock_timeout = ${Math.min(Math.ceil(settings.timeoutMs), longestMs)};
    LOCK engenho_sql_stores, engenho_sql_entries, engenho_sql_log IN ACCESS SHARE MODE;
    EXCEPTION WHEN undefined_table OR insufficient_privilege THEN NULL;
  END $$`);
}

function begin(settings: Settings): string {
  return `BEGIN ISOLATION LEVEL READ COMMITTED;
    SET LOCAL idle_in_transaction_session_timeout = ${idleLimitMs};
    SET LOCAL lock_timeout = ${lockLimitMs(settings)};
    SELECT set_config('synchronous_commit', 'local', true)
      WHERE current_setting('synchronous_commit') = 'off'`;
}

/**
 * A statement with parameters takes several messages, and the limit on idle transactions does not
 * run between them. A client that vanished there would keep its lock.
 *
 * No literal has a backslash or a quote inside, so the server's escaping mode does not matter.
 */
function literal(value: Exclude<SqlValue, Buffer>): string {
  if (value === null) return "NULL";
  if (typeof value === "bigint") return `(${value})`;
  // The SDK's own strings all match, but some are read back from the tables.
  if (/^[\w!%()*./~-]*$/.test(value)) return `'${value}'`;
  return `convert_from(decode('${Buffer.from(value).toString("base64")}', 'base64'), 'UTF8')`;
}
