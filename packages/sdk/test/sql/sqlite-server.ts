/** A stand-in for a SQL server. A transaction locks the whole database, and not only its rows. */

import { DatabaseSync } from "node:sqlite";
import type { StoreBackend } from "@engenho/sdk";
import { createSqlPlugin, type SqlConnection, type SqlValue } from "@engenho/sdk/sql";

export class SqliteServer {
  readonly database: DatabaseSync = new DatabaseSync(":memory:", { readBigInts: true });
  /** Replace it to fail a statement, or to lose its reply. */
  intercept: (sql: string, run: () => unknown) => unknown = (_, run) => run();
  isPrimary = true;
  #transaction: PromiseWithResolvers<void> | undefined;

  constructor() {
    this.database.function("is_primary", () => Number(this.isPrimary));
  }

  async open({ store = "shop", create = true } = {}): Promise<StoreBackend> {
    const plugin = createSqlPlugin({
      scheme: "db",
      port: 1,
      passwordVariable: "DB_PASSWORD",
      connect: async () => this.#connect(),
      session: [],
      isPrimary: "is_primary()",
      bytesType: "BLOB",
      errors: { missing: ["missing"], conflict: ["deadlock"], denied: ["denied"], full: ["full"] },
    });
    const address = `db://user@host/db?store=${store}&poll=1h`;
    const location = plugin.parse(address, { base: ".", environment: {} });
    return await location.open({ create, defaultNamespace: "default" });
  }

  #connect(): SqlConnection {
    let own: PromiseWithResolvers<void> | undefined;
    const run = (sql: string, values: SqlValue[]): unknown => {
      const rows = this.#run(sql, values);
      if (this.database.isTransaction) {
        own ??= Promise.withResolvers();
      } else {
        own?.resolve();
        own = undefined;
      }
      this.#transaction = own;
      return rows;
    };
    const isLockedOut = (): boolean => this.#transaction !== own;
    return {
      query: async (sql, values) => {
        while (isLockedOut()) await this.#transaction?.promise;
        return this.intercept(sql, () => run(sql, values));
      },
      close: () => own !== undefined && run("ROLLBACK", []),
    };
  }

  #run(sql: string, values: SqlValue[]): unknown {
    const isEmpty = this.database.prepare("SELECT 1 FROM sqlite_schema").get() === undefined;
    // SQLite has no code of its own for this error.
    if (isEmpty && sql.includes("FROM")) throw serverError("missing");
    return this.database.prepare(sql.replace(" FOR UPDATE", "")).all(...values);
  }
}

export function serverError(code: string): Error {
  return Object.assign(new Error(`the server says: ${code}`), { code });
}
