/** Clients that connect by themselves, and mistakes in an author's `connect`. */

import { once } from "node:events";
import {
  createSqlPlugin,
  type SqlConnection,
  type SqlPlugin,
  type SqlSystem,
} from "@engenho/sdk/sql";
import { findServer, type Postgres, postgres, startPostgres } from "@engenho/testbed";
import { Client, type ClientConfig } from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { plugin as postgresPlugin } from "./postgres-plugin.ts";
import { names, onPostgres, open, patiently, put } from "./support.ts";

function pluginWith(connect: SqlSystem["connect"]): SqlPlugin {
  return createSqlPlugin({
    scheme: "pg",
    port: 5432,
    passwordVariable: "PGPASSWORD",
    supportsTls: true,
    connect,
    session: [],
    isPrimary: "NOT pg_is_in_recovery()",
    bytesType: "BYTEA",
    errors: { missing: ["42P01"], conflict: [], denied: [] },
  });
}

async function logIn(config: ClientConfig): Promise<SqlConnection> {
  const db = new Client({ ...config, user: "postgres", application_name: "mine", ssl: false });
  await db.on("error", () => {}).connect();
  return {
    async query(sql, values) {
      let count = 0;
      const text = sql.replaceAll("?", () => `$${++count}`);
      return (await db.query(text, values)).rows;
    },
    close: () => db.end(),
  };
}

describe.skipIf(onPostgres.server === undefined)("on a real PostgreSQL", () => {
  let database: Postgres;
  beforeAll(async () => void (database = await startPostgres(await findServer(postgres))));
  afterAll(() => database.close());
  const sessions = "FROM pg_stat_activity WHERE application_name = 'mine'";

  test("a client with its own socket is reconnected and closed", async () => {
    const store = await open(
      pluginWith(({ host, port }) => logIn({ host, port })),
      database.address,
    );
    await put(store, "a");
    await database.sql(`SELECT pg_terminate_backend(pid, 60000) ${sessions}`);
    await put(store, "b");
    expect(await names(store)).toEqual(["a", "b"]);
    await store.close();
    await expect.poll(() => database.sql(`SELECT count(*) ${sessions}`), patiently).toBe("0");
  });

  // Node repeats an error on the TLS socket, where the mariadb connector no longer listens.
  test("a TLS login that times out closes its socket without an error", async () => {
    let closing: Promise<unknown[]> | undefined;
    const plugin = pluginWith(({ openSocket }) => {
      closing = once(openSocket(), "close");
      return new Promise(() => {});
    });
    const opening = open(plugin, `${database.address}?tls&timeout=100ms`);
    await expect(opening).rejects.toMatchObject({ code: "unavailable" });
    await expect(closing).resolves.toEqual([false]);
  });

  test("a read after a lost commit waits until that commit has arrived", async () => {
    const late = Promise.withResolvers<SqlConnection>();
    const plugin = pluginWith(async ({ host, port }) => {
      const db = await logIn({ host, port });
      let isLost = false;
      return {
        async query(sql, values) {
          if (sql !== "COMMIT") return await db.query(sql, values);
          isLost = true;
          late.resolve(db);
          throw new Error("the connection was reset");
        },
        close: () => isLost || db.close(),
      };
    });
    const store = await open(plugin, `${database.address}?store=late&timeout=2m`);
    await expect(put(store, "a")).rejects.toMatchObject({ outcome: "unknown" });
    const reading = names(store);
    const waiting = `SELECT count(*) ${sessions} AND wait_event_type = 'Lock'`;
    await expect.poll(() => database.sql(waiting)).toBe("1");
    const db = await late.promise;
    await db.query("COMMIT", []);
    await db.close();
    expect(await reading).toEqual(["a"]);
  });

  test("TLS does not fall back to plain text, even if connect ignores it", async () => {
    const address = `${database.address}?tls=true`;
    await expect(open(postgresPlugin, address)).rejects.toThrow(/does not support SSL/);
    const forgetful = pluginWith(({ openSocket }) => {
      const socket = openSocket();
      return logIn({ stream: () => Object.assign(socket, { connect: () => socket }) });
    });
    await expect(open(forgetful, address)).rejects.toThrow(/logged in without it/);
  });

  test("a result that is not the rows is reported as the plugin's mistake", async () => {
    const plugin = pluginWith(async ({ host, port }) => {
      const db = await logIn({ host, port });
      return { ...db, query: async (sql, values) => [await db.query(sql, values), []] };
    });
    await expect(open(plugin, database.address)).rejects.toMatchObject({ code: "internal" });
  });
});
