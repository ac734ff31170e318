/** PostgreSQL and PgBouncer, for backend-postgres. */

import type { ServerKind } from "./server-kind.ts";

function postgresOf(version: string, variable: string): ServerKind {
  return {
    name: "postgres",
    variable,
    minimumVersion: "11.0",
    versionArguments: ["--version"],
    versionPattern: /\(PostgreSQL\) (\S+)/,
    conda: { package: "postgresql", version, program: "postgres", keepsAllFiles: true },
  };
}

/** The newest PostgreSQL. `initdb`, `psql` and `pg_basebackup` must be in the same directory. */
export const postgres: ServerKind = postgresOf("18.6", "ENGENHO_POSTGRES");

/** The first major version with procedures, which the backend needs. */
export const oldestPostgres: ServerKind = postgresOf("11.3", "ENGENHO_OLDEST_POSTGRES");

/** Debian's build needs the packages `libc-ares2` and `libevent-2.1-7`. */
export const pgbouncer: ServerKind = {
  name: "pgbouncer",
  variable: "ENGENHO_PGBOUNCER",
  minimumVersion: "1.18.0",
  versionArguments: ["--version"],
  versionPattern: /PgBouncer (\S+)/,
  debian: { package: "pgbouncer", program: "usr/sbin/pgbouncer" },
};
