/** MySQL through mysql2, with prepared statements. The MySQL example sends text instead. */

import { createSqlPlugin, type SqlPlugin } from "@engenho/sdk/sql";
import { createConnection } from "mysql2/promise";

export const plugin: SqlPlugin = createSqlPlugin({
  scheme: "mysql",
  port: 3306,
  passwordVariable: "MYSQL_PWD",
  async connect({ openSocket, user, password, database }) {
    const login = { user, password, database };
    const db = await createConnection({
      ...login,
      stream: openSocket(),
      connectTimeout: 0, // the SDK has the time limits
      maxPreparedStatements: 64,
    });
    db.on("error", () => {}); // the next statement fails too
    return {
      async query(sql, values) {
        const [rows] = await (values.length === 0 ? db.query(sql) : db.execute(sql, values));
        return rows;
      },
      close: () => db.end(),
    };
  },
  session: [
    "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED",
    "SET SESSION wait_timeout = 10, innodb_lock_wait_timeout = 11",
  ],
  isPrimary: "@@global.read_only = 0",
  bytesType: "LONGBLOB",
  errors: {
    missing: ["ER_NO_SUCH_TABLE", "ER_BAD_DB_ERROR"],
    conflict: ["ER_DUP_ENTRY", "ER_LOCK_DEADLOCK"],
    denied: ["ER_ACCESS_DENIED_ERROR", "ER_DBACCESS_DENIED_ERROR", "ER_TABLEACCESS_DENIED_ERROR"],
  },
});
