/** PostgreSQL through postgres.js. */

import { createSqlPlugin, postgresDialect, type SqlPlugin } from "@engenho/sdk/sql";
import postgres from "postgres";

export const plugin: SqlPlugin = createSqlPlugin({
  ...postgresDialect,
  scheme: "pg",
  async connect({ host, port, user, password, database, signal }) {
    const pool = postgres({ host, port, user, password, database, max: 1, onnotice() {} });
    const end = (): Promise<void> => pool.end({ timeout: 0 });
    signal.addEventListener("abort", () => void end());
    // The pool itself would continue a transaction on a new connection.
    const connection = await pool.reserve();
    return {
      query: async (sql, values) => [...(await connection.unsafe(sql, values as Buffer[]))],
      close: end,
    };
  },
});
