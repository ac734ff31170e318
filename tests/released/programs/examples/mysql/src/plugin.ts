/** A shared store in MySQL or MariaDB. */

import { parameter } from "@engenho/sdk";
import { createSqlPlugin, mysqlDialect, type SqlPlugin } from "@engenho/sdk/sql";
import { createConnection } from "mysql2/promise";

export const plugin: SqlPlugin = createSqlPlugin({
  ...mysqlDialect,
  scheme: "mysql",
  // Without TLS, MySQL's login needs the server's public key, which an impostor could replace.
  parameters: { allowPublicKeyRetrieval: parameter.boolean },
  supportsTls: true,
  async connect({ openSocket, host, socketPath, user, password, database, tls, parameters }) {
    const db = await createConnection({
      stream: openSocket(),
      host: tls?.host ?? host, // the name that the certificate must have
      user,
      password,
      database,
      connectTimeout: 0, // the SDK has the time limits
      ...(socketPath && { socketPath }),
      ...(tls && { ssl: { ...tls, verifyIdentity: true } }),
      ...parameters,
    });
    db.on("error", () => {}); // the next statement fails too
    return {
      query: async (sql, values) => (await db.query(sql, values))[0], // of [rows, fields]
      close: () => db.end(),
    };
  },
});
