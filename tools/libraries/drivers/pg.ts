/** PostgreSQL through pg, on the client's own socket. */

import { createSqlPlugin, postgresDialect, type SqlPlugin } from "@engenho/sdk/sql";
import { Client } from "pg";

export const plugin: SqlPlugin = createSqlPlugin({
  ...postgresDialect,
  scheme: "pg",
  async connect({ host, port, user, password, database, signal }) {
    const db = new Client({ host, port, user, password, database });
    db.on("error", () => {}); // the next statement fails too
    signal.addEventListener("abort", () => db.connection.stream.destroy());
    await db.connect();
    return {
      query: async (sql, values) => (await db.query(sql, values)).rows,
      close: () => db.end(),
    };
  },
});
