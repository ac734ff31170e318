/** A whole plugin for a SQL server, from a login and a few facts about its dialect. */

export { createSqlPlugin, type SqlPlugin } from "./create-sql-plugin.ts";
export type { SqlConnection, SqlLogin, SqlSystem, SqlValue } from "./sql-system.ts";
