/** A server loses a write that a load has seen after its head. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, ref } from "../backend/support.ts";
import { SqliteServer } from "./sqlite-server.ts";

const tables = ["engenho_sql_stores", "engenho_sql_entries", "engenho_sql_log"];

type Write = (store: StoreBackend) => Promise<unknown>;

/** Makes a write, and returns a function that puts the server back to just after it. */
async function stateAfter(server: SqliteServer, name: string, write: Write): Promise<() => void> {
  const { database } = server;
  await using store = await server.open();
  await write(store);
  for (const table of tables)
    database.exec(`CREATE TABLE ${name}_${table} AS SELECT * FROM ${table}`);
  return () => {
    for (const table of tables)
      database.exec(`DELETE FROM ${table}; INSERT INTO ${table} SELECT * FROM ${name}_${table}`);
  };
}

const create: Write = (store) => store.apply("native", body("lost"));
const remove: Write = (store) => store.delete(ref("old"));

test.for([
  { what: "a create that is lost after the load", write: create, keptForHeads: 1 },
  { what: "a delete that is lost after the load", write: remove, keptForHeads: 1 },
  {
    what: "a create that is lost behind a pooler, during the load",
    write: create,
    keptForHeads: 0,
  },
])("a handle does not keep $what", async ({ write, keptForHeads }) => {
  const server = new SqliteServer();
  const rewind = await stateAfter(server, "base", (store) => store.apply("native", body("old")));
  const makeLostWrite = await stateAfter(server, "lost", write);
  rewind();
  const failOver = await stateAfter(server, "next", (store) => store.apply("native", body("new")));
  rewind();

  let headsLeft: number | undefined;
  server.intercept = (sql, run) => {
    if (headsLeft === undefined && sql.startsWith("SELECT id, envelope_bytes")) {
      makeLostWrite();
      headsLeft = keptForHeads;
    }
    if (headsLeft !== undefined && sql.includes("logged_bytes") && headsLeft-- === 0) failOver();
    return run();
  };
  await using store = await server.open().catch((error: unknown) => {
    if (!BackendError.is(error) || !error.retryable) throw error;
    return server.open();
  });
  const { items } = await store.list("Job", undefined, "native");
  expect(items.map((item) => item.ref.name)).toEqual(["new", "old"]);
});

test("a handle recovers from a pooler that has switched servers after each reload", async () => {
  const server = new SqliteServer();
  const behind = await stateAfter(server, "base", (store) => store.apply("native", body("old")));
  const ahead = await stateAfter(server, "next", (store) => store.apply("native", body("new")));
  await using store = await server.open();
  behind();
  let switchesLeft = 3;
  let isLoading = false;
  server.intercept = (sql, run) => {
    const rows = run();
    if (sql.includes("logged_bytes")) {
      // A load ends by reading the head. Only the next read of the head sees the other server.
      if (isLoading && switchesLeft-- > 0) behind();
      else ahead();
    }
    isLoading = sql.startsWith("SELECT ref, revision, envelope");
    return rows;
  };
  const { items } = await store.list("Job", undefined, "native");
  expect(items.map((item) => item.ref.name)).toEqual(["new", "old"]);
  expect(switchesLeft).toBeLessThan(0);
});

test("a write during a load that the server keeps is no rollback", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  server.intercept = async (sql, run) => {
    if (sql.startsWith("SELECT id, envelope_bytes")) await writer.apply("native", body("a"));
    return run();
  };
  await using store = await server.open();
  expect([store.resourceCount(), store.diagnostics().lastError]).toEqual([1, null]);
});
