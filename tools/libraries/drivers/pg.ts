/** PostgreSQL through pg, on the client's own socket. */

import { createSqlPlugin, type SqlPlugin } from "@engenho/sdk/sql";
import { Client } from "pg";
import { numbered, postgresSystem } from "./postgres-system.ts";

export const plugin: SqlPlugin = createSqlPlugin({
  ...postgresSystem,
  async connect({ host, port, user, password, database, signal }) {
    const db = new Client({ host, port, user, password, database });
    db.on("error", () => {}); // the next statement fails too
    signal.addEventListener("abort", () => db.connection.stream.destroy());
    await db.connect();
    return {
      query: async (sql, values) => (await db.query(numbered(sql), values)).rows,
      close: () => db.end(),
    };
  },
});
