/** The SQL block behind a slow link, in simulated time. */

import type { StoreBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { body } from "../backend/support.ts";
import { serverError, SqliteServer } from "./sqlite-server.ts";

const bytesPerMs = 20;
const timeoutMs = 8_000;

/** A reply moves the clock instead of waiting, and fails if it would time out. */
function slowDown(server: SqliteServer): { timeouts: number } {
  const link = { timeouts: 0 };
  let now = performance.now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  server.intercept = (_, run) => {
    const rows = run() as { envelope?: Uint8Array }[];
    const ms = rows.reduce((sum, { envelope }) => sum + (envelope?.length ?? 0), 0) / bytesPerMs;
    now += ms;
    if (ms <= timeoutMs) return rows;
    link.timeouts++;
    throw serverError("ETIMEDOUT");
  };
  return link;
}

/** Writes 100 resources of mixed sizes. */
async function fill(store: StoreBackend, prefix: string): Promise<void> {
  const sizes = Array.from({ length: 100 }, (_, index) => (index < 80 ? 10 : 50_000));
  await Promise.all(
    sizes.map((size, index) => store.apply("native", body(prefix + index, "x".repeat(size)))),
  );
}

test("a store opens without a timeout", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  await fill(writer, "a");
  const link = slowDown(server);
  await using store = await server.open();
  expect([store.resourceCount(), link.timeouts]).toEqual([100, 0]);
});

test("a handle whose link has become slow catches up without a reload", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  await fill(writer, "a");
  await using store = await server.open();
  await fill(writer, "b");
  const link = slowDown(server);
  expect((await store.list("Job", undefined, "native")).items).toHaveLength(200);
  expect(link.timeouts).toBe(1);
  expect(store.diagnostics()).not.toHaveProperty("feed.reloads");
});

/** Each reply takes 3 s, whatever its size. Counts the replies with manifests. */
function makeBusy(server: SqliteServer): { pages: number } {
  const replies = { pages: 0 };
  let now = performance.now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  server.intercept = (_, run) => {
    const rows = run() as { envelope?: Uint8Array }[];
    now += 3_000;
    if (rows[0]?.envelope !== undefined) replies.pages++;
    return rows;
  };
  return replies;
}

test("the pages of a load grow on a busy server", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  await fill(writer, "a");
  const replies = makeBusy(server);
  await using store = await server.open();
  expect(store.resourceCount()).toBe(100);
  expect(replies.pages).toBeLessThan(8);
});

test("a burst takes one page on a server that has become busy", async () => {
  const server = new SqliteServer();
  await using writer = await server.open();
  await using store = await server.open();
  await fill(writer, "a");
  const replies = makeBusy(server);
  expect((await store.list("Job", undefined, "native")).items).toHaveLength(100);
  expect(replies.pages).toBe(1);
});
