/** The SQL block's statements, on SQLite. Dialects and row locks are tested in examples/mysql. */

import type { StoreBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, failure, ref } from "../backend/support.ts";
import { serverError, SqliteServer } from "./sqlite-server.ts";

async function namesIn(store: StoreBackend): Promise<string[]> {
  return (await store.list("Job", undefined, "native")).items.map((item) => item.ref.name);
}

async function serverWith(names: readonly string[]): Promise<SqliteServer> {
  const server = new SqliteServer();
  await using store = await server.open();
  await Promise.all(names.map((name) => store.apply("native", body(name))));
  return server;
}

test("writes reach an open handle and a new one, but no other store", async () => {
  const server = await serverWith(["a", "b"]);
  await using writer = await server.open();
  await using follower = await server.open();
  await using other = await server.open({ store: "other" });
  await other.apply("native", body("b"));
  const { revision } = await writer.apply("native", body("a", "2"));
  await writer.delete(ref("b"));
  await writer.apply("native", body("it's 100%"));
  await using later = await server.open();
  for (const store of [writer, follower, later]) {
    expect(await namesIn(store)).toEqual(["a", "it's 100%"]);
    expect(await store.get(ref("a"), "native")).toMatchObject({ revision, body: body("a", "2") });
  }
  await using otherAgain = await server.open({ store: "other" });
  expect(await namesIn(otherAgain)).toEqual(["b"]);
});

test("more entries than one statement carries are written, followed and loaded", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  await using follower = await server.open();
  const names = Array.from({ length: 2_100 }, (_, index) => `n${index}`).toSorted();
  await Promise.all(names.map((name) => writer.apply("native", body(name))));
  await using later = await server.open();
  expect(await namesIn(follower)).toEqual(names);
  expect(await namesIn(later)).toEqual(names);
});

test("of two handles that expect the same revision, one writes", async () => {
  const server = await serverWith(["a"]);
  await using first = await server.open();
  await using second = await server.open();
  const { revision: ifRevision } = await first.get(ref("a"), "native");
  const results = await Promise.allSettled([
    first.apply("native", body("a", "first"), { ifRevision }),
    second.apply("native", body("a", "second"), { ifRevision }),
  ]);
  const refused = results.filter(({ status }) => status === "rejected");
  expect(refused).toMatchObject([{ reason: { code: "conflict" } }]);
});

test("a restore replaces everything, for other handles too", async () => {
  const server = await serverWith(["a"]);
  await using writer = await server.open();
  const snapshot = await writer.snapshot();
  await writer.apply("native", body("b"));
  await using follower = await server.open();
  await writer.restore(snapshot);
  expect(await namesIn(follower)).toEqual(["a"]);
});

test("a write trims the old records of the log, and a handle that needed them reloads", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  await using follower = await server.open();
  await writer.apply("native", body("a"));
  server.database.exec(`UPDATE engenho_sql_log SET written_ms = 0;
    UPDATE engenho_sql_stores SET trimmed_ms = 0`);
  await writer.apply("native", body("b"));
  const logged = server.database.prepare("SELECT ref FROM engenho_sql_log").all();
  expect(logged).toEqual([{ ref: "Job/default/b" }]);
  expect(await namesIn(follower)).toEqual(["a", "b"]);
});

test.for([
  { reported: "full", code: "no_space" },
  { reported: "denied", code: "permission_denied" },
])("a write whose last statement fails with $code changes nothing", async ({ reported, code }) => {
  const server = await serverWith(["a"]);
  await using store = await server.open();
  server.intercept = (sql, run) => {
    if (sql.startsWith("UPDATE")) throw serverError(reported);
    return run();
  };
  expect(await failure(store.delete(ref("a")))).toMatchObject({ code, outcome: "none" });
  await using later = await server.open();
  expect(await namesIn(later)).toEqual(["a"]);
});

test("a transaction starts over after a deadlock", async () => {
  const server = new SqliteServer();
  await using store = await server.open();
  let updates = 0;
  server.intercept = (sql, run) => {
    if (sql.startsWith("UPDATE") && ++updates === 1) throw serverError("deadlock");
    return run();
  };
  expect(await store.apply("native", body("a"))).toMatchObject({ operation: "created" });
  expect(updates).toBe(2);
});

test("a commit whose reply is lost is not reported as undone, and is not sent again", async () => {
  const server = new SqliteServer();
  await using store = await server.open();
  let commits = 0;
  server.intercept = (sql, run) => {
    const rows = run();
    if (sql === "COMMIT" && ++commits === 1) throw serverError("ECONNRESET");
    return rows;
  };
  expect(await failure(store.apply("native", body("a")))).toMatchObject({ outcome: "unknown" });
  expect(await namesIn(store)).toEqual(["a"]);
  expect(commits).toBe(1);
});

test("a demoted server takes no write over a connection that was open", async () => {
  const server = new SqliteServer();
  await using store = await server.open();
  await store.apply("native", body("a"));
  server.isPrimary = false;
  expect(await failure(store.apply("native", body("b")))).toMatchObject({ code: "unavailable" });
});

test.for([
  { edit: "DELETE FROM engenho_sql_stores", code: "not_found" },
  { edit: "DELETE FROM engenho_sql_entries", code: "unavailable" },
  { edit: "UPDATE engenho_sql_stores SET pos = pos - 1", code: "unavailable" },
  { edit: "UPDATE engenho_sql_entries SET ref = 'Job/default/%'", code: "corrupt" },
  { edit: "UPDATE engenho_sql_entries SET ref = 'Job/default/a/b'", code: "corrupt" },
  { edit: "UPDATE engenho_sql_format SET version = 2", code: "unsupported" },
])("after $edit, opening fails with $code", async ({ edit, code }) => {
  const server = await serverWith(["a"]);
  server.database.exec(edit);
  expect(await failure(server.open({ create: false }))).toMatchObject({ code });
});
