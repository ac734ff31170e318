/** MySQL through mysql2, with prepared statements. The MySQL example sends text instead. */

import { createSqlPlugin, mysqlDialect, type SqlPlugin } from "@engenho/sdk/sql";
import { createConnection } from "mysql2/promise";

export const plugin: SqlPlugin = createSqlPlugin({
  ...mysqlDialect,
  scheme: "mysql",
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
});
