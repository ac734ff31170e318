/** A failure of a SQL plugin is explained by the calls that its author wrote. */

import { pluginSubject, requirements, runSuite } from "@engenho/conformance";
import { createSqlPlugin, type SqlConnection, type SqlLogin } from "@engenho/sdk/sql";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { type Database, onPostgres } from "./support.ts";

const { server, start } = onPostgres;

async function connect({ host, port, user, database }: SqlLogin): Promise<SqlConnection> {
  const db = new Client({ host, port, user, database });
  db.on("error", () => {});
  await db.connect();
  return {
    async query(sql, values) {
      let count = 0;
      const text = sql.replaceAll("?", () => `$${++count}`);
      return (await db.query(text, values)).rows;
    },
    close: () => db.end(),
  };
}

describe.skipIf(server === undefined)("on PostgreSQL", { timeout: 0 }, () => {
  let database: Database;
  beforeAll(async () => void (server && (database = await start(server))));
  afterAll(() => database.close());

  async function explain(id: string, faulty: typeof connect): Promise<string> {
    vi.stubEnv("PGPASSWORD", "hunter2secret");
    const plugin = createSqlPlugin({
      scheme: "postgres",
      port: 5432,
      passwordVariable: "PGPASSWORD",
      connect: faulty,
      session: ["SET application_name = 'hunter2secret'"],
      isPrimary: "true",
      bytesType: "BYTEA",
      errors: { missing: ["42P01"], conflict: ["23505", "42P07", "42710"], denied: [] },
    });
    const subject = await pluginSubject(plugin, database.address);
    const options = { ids: [id], quick: true, repeatFailures: false };
    const report = await runSuite([subject], requirements, options);
    expect(JSON.stringify(report)).not.toContain("hunter2");
    const { summary, lines = [] } = report.subjects[0]?.requirements[0]?.explanation ?? {};
    return [summary, ...lines].join("\n");
  }

  test("a query that reconnects is named, with the statement that never arrived", async () => {
    const text = await explain("CONC-014", async (login) => {
      let connection = await connect(login);
      return {
        query: (sql, values) =>
          connection.query(sql, values).catch(async (error: { code?: string }) => {
            if (login.signal.aborted || /^\d/.test(error.code ?? "")) throw error;
            connection = await connect(login);
            return await connection.query(sql, values);
          }),
        close: () => connection.close(),
      };
    });
    expect(text).toMatch(/^`query` resolved for `[A-Z]+.*`, although the connection was cut/);
  });

  test("a query that sends a Buffer as JSON is shown, and so is the text", async () => {
    const text = await explain("CORE-100", async (login) => {
      const connection = await connect(login);
      return {
        query: (sql, values) =>
          connection.query(
            sql,
            values.map((each) => (Buffer.isBuffer(each) ? JSON.stringify(each) : each)),
          ),
        close: () => connection.close(),
      };
    });
    expect(text).toMatch(/^`query` .* the text "{\\"type\\":\\"Buffer/);
    expect(text).toMatch(/query\(`INSERT .*Buffers? of \d+ bytes\)/);
  });
});
