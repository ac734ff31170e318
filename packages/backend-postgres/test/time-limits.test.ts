/** Servers that limit the duration of statements. */

import {
  findServer,
  oldestPostgres,
  pgbouncer,
  postgres,
  serverForTests,
  startPgBouncer,
  startPostgres,
} from "@engenho/testbed";
import { Client } from "pg";
import { describe, expect, test } from "vitest";
import { names, open, put, server, start } from "./support.ts";

const hasServers = server !== undefined && (await serverForTests(oldestPostgres)) !== undefined;
const pooler = await serverForTests(pgbouncer);

describe.skipIf(!hasServers)("on a real PostgreSQL", () => {
  test.for([
    { age: "newest", kind: postgres, limits: ["statement_timeout", "transaction_timeout"] },
    { age: "oldest", kind: oldestPostgres, limits: ["statement_timeout"] },
  ])(
    "a load outlasts the limits of the $age server, and a write names them",
    async ({ kind, limits }) => {
      await using database = await startPostgres(await findServer(kind));
      await put(await open(database.address), "a");
      // The policy makes each access to the entry as slow as a large store is.
      await database.sql(`CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA engenho TO app;
      GRANT ALL ON ALL TABLES IN SCHEMA engenho TO app;
      ALTER TABLE engenho.engenho_entries ENABLE ROW LEVEL SECURITY;
      CREATE POLICY slow ON engenho.engenho_entries USING (pg_sleep(1.2) IS NOT NULL)`);
      for (const limit of limits) {
        await database.sql(`ALTER ROLE app RESET ALL; ALTER ROLE app SET ${limit} = '1s'`);
        const address = `${database.address}?user=app&timeout=60s`;
        await using store = await open(address);
        expect(await names(store)).toEqual(["a"]);
        await expect(put(store, "a", limit)).rejects.toMatchObject({
          outcome: "unknown",
          reason: expect.stringContaining(`options=--${limit}%3D0`),
        });
        const unlimited = await open(`${address}&store=${limit}&options=--${limit}%3D0`);
        await put(unlimited, "a");
      }
    },
  );

  test("a load that cannot get its lock leaves no server process waiting", async () => {
    await using database = await start();
    await open(database.address);
    const administrator = new Client(database.address);
    await administrator.connect();
    await administrator.query("BEGIN; LOCK engenho.engenho_entries");
    await expect(open(`${database.address}?timeout=3s`)).rejects.toMatchObject({
      code: "unavailable",
    });
    expect(await database.sql("SELECT count(*) FROM pg_locks WHERE NOT granted")).toBe("0");
    await administrator.end();
  });

  test.skipIf(pooler === undefined)("a load changes no setting of a pooled session", async () => {
    await using database = await start({ settings: { statement_timeout: "1min" } });
    await using bouncer = await startPgBouncer(await findServer(pgbouncer), database.port);
    await (await open(`${bouncer.address}?poll=1h`)).close();
    const next = new Client(bouncer.address);
    await next.connect();
    const { rows } = await next.query(`SELECT current_setting('statement_timeout') AS statement,
      current_setting('lock_timeout') AS lock, current_setting('tcp_user_timeout') AS tcp`);
    await next.end();
    expect(rows).toEqual([{ statement: "1min", lock: "0", tcp: "0" }]);
  });
});
