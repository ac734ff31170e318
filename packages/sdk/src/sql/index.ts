/** A whole plugin for a SQL server, from a login and the server's dialect. */

export { createSqlPlugin, type SqlPlugin } from "./create-sql-plugin.ts";
export type { SqlDialect } from "./dialect.ts";
export { mysqlDialect } from "./mysql-dialect.ts";
export { postgresDialect } from "./postgres-dialect.ts";
export type { SqlConnection, SqlLogin, SqlSystem, SqlValue } from "./sql-system.ts";
