/** A shared store in MySQL or MariaDB. */

import { parameter } from "@engenho/sdk";
import { createSqlPlugin, type SqlPlugin } from "@engenho/sdk/sql";
import { createConnection } from "mysql2/promise";

export const plugin: SqlPlugin = createSqlPlugin({
  scheme: "mysql",
  port: 3306,
  passwordVariable: "MYSQL_PWD",
  // Without TLS, MySQL's login needs the server's public key, which an impostor could replace.
  parameters: { allowPublicKeyRetrieval: parameter.boolean },
  supportsTls: true,
  async connect({ openSocket, host, socketPath, user, password, database, tls, parameters }) {
    const db = await createConnection({
      stream: openSocket(),
      host,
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
  session: [
    "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED",
    `SET SESSION wait_timeout = 10, innodb_lock_wait_timeout = 11, autocommit = 1,
       sql_mode = 'STRICT_ALL_TABLES', sql_select_limit = 4294967295`,
  ],
  isPrimary: "CONCAT(@@global.read_only) IN ('0', 'OFF')",
  bytesType: "LONGBLOB",
  // Bytes travel as hexadecimal, and MariaDB's max_allowed_packet is 16 MiB.
  maxEnvelopeBytes: 7 * 1024 * 1024,
  errors: {
    missing: ["ER_NO_SUCH_TABLE", "ER_BAD_DB_ERROR"],
    conflict: ["ER_DUP_ENTRY", "ER_LOCK_DEADLOCK"],
    denied: ["ER_ACCESS_DENIED_ERROR", "ER_DBACCESS_DENIED_ERROR", "ER_TABLEACCESS_DENIED_ERROR"],
    full: ["ER_RECORD_FILE_FULL"],
  },
});
