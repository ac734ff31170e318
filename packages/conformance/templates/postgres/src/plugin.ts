/** A shared store in PostgreSQL. */

import { createSqlPlugin, postgresDialect, type SqlPlugin } from "@engenho/sdk/sql";
import { Client } from "pg";

export const plugin: SqlPlugin = createSqlPlugin({
  ...postgresDialect,
  scheme: "my-backend",
  supportsTls: true,
  async connect({ openSocket, host, port, user, password, database, tls }) {
    const socket = openSocket();
    const db = new Client({
      // pg calls connect() itself, but this socket is already connecting.
      stream: () => Object.assign(socket, { connect: () => socket }),
      host: tls?.host ?? host, // the name that the certificate must have
      port,
      user,
      password,
      database,
      ssl: tls ?? false,
    });
    db.on("error", () => {}); // the next statement fails too
    await db.connect();
    return {
      query: async (sql, values) => (await db.query(sql, values)).rows,
      close: () => db.end(),
    };
  },
});
