/** The rules of the `log` template that the suite cannot provoke. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { createBackend, encodeEnvelope } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { createMyBackendDriver, tables } from "../templates/log/src/driver.ts";

/** A database that notes each statement that returns several rows. */
function observedDatabase() {
  const db = new DatabaseSync(":memory:");
  db.exec(tables);
  const reads: { rows: number; isTransaction: boolean }[] = [];
  const prepare = db.prepare.bind(db);
  vi.spyOn(db, "prepare").mockImplementation((sql) => {
    const statement = prepare(sql);
    vi.spyOn(statement, "all").mockImplementation((...values) => {
      const rows = [...statement.iterate(...values)];
      reads.push({ rows: rows.length, isTransaction: db.isTransaction });
      return rows;
    });
    return statement;
  });
  return { db, reads };
}

test("a load reads one snapshot", async () => {
  const { db, reads } = observedDatabase();
  expect(await createMyBackendDriver(db).load()).toMatchObject({ consistent: true });
  expect([reads, db.isTransaction]).toEqual([[{ rows: 0, isTransaction: true }], false]);
});

test("a write whose COMMIT has failed is stored when it is repeated", async () => {
  const directory = mkdtempSync(join(tmpdir(), "engenho-log-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const db = new DatabaseSync(join(directory, "store.db"));
  db.exec(tables);
  await using store = await createBackend(createMyBackendDriver(db), { name: "test" });
  const ref = { kind: "Job", name: "once", namespace: "default" };
  const envelope = encodeEnvelope({ ref, payload: new Uint8Array(1) });

  // A reader's lock fails the COMMIT, and SQLite then leaves the transaction open.
  using reader = new DatabaseSync(join(directory, "store.db"));
  reader.exec("BEGIN; SELECT * FROM entries");
  await expect(store.apply("native", envelope)).rejects.toMatchObject({ outcome: "unknown" });
  reader.exec("ROLLBACK");

  expect((await store.apply("native", envelope)).operation).toBe("created");
  expect(reader.prepare("SELECT key FROM entries").all()).toHaveLength(1);
});

test("a page of the log is limited by its bytes, and a large record travels alone", async () => {
  const { db, reads } = observedDatabase();
  await using writer = await createBackend(createMyBackendDriver(db), { name: "test" });
  for (const [index, size] of [10, 50_000, 50_000, 50_000, 500_000, 10].entries()) {
    const ref = { kind: "Job", name: `n${index}`, namespace: "default" };
    await writer.apply("native", encodeEnvelope({ ref, payload: new Uint8Array(size) }));
  }
  reads.length = 0;
  const events = await createMyBackendDriver(db).changes?.(1n, new AbortController().signal);
  for await (const event of events ?? []) if (event.type === "gap" || event.position === 7n) break;
  expect(reads.map(({ rows }) => rows)).toEqual([3, 1, 1, 1]);
});
