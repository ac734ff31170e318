/** An exclusive store on a real engine, which a second process opens while it is held. */

import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Report } from "../src/index.ts";
import { runCommand } from "./support/run-command.ts";

async function resultOf(LOCKING: string, size = "--quick") {
  using directory = mkdtempDisposableSync(join(tmpdir(), "engenho-held-"));
  const subject = [`locks:${directory.path}/a`, "--backend=locks=./test/fixtures/sqlite-locks.ts"];
  const args = [...subject, size, "--filter=CORE-017", `--report=${directory.path}`];
  await runCommand(args, { LOCKING, XDG_CACHE_HOME: directory.path });
  const report: Report = JSON.parse(readFileSync(join(directory.path, "conformance.json"), "utf8"));
  return report.subjects[0]?.requirements[0];
}

test.for([
  ["locks an existing store at its first write", /held it without having written/],
  ["reads its lock file", /a POSIX lock is lost/],
  ["ignores the lock without create", /^an open without `create` succeeded/],
  ["removes the log when it reads", /^an open beside the process that held the store has changed/],
] as const)("a store that %s fails", async ([locking, message]) => {
  expect(await resultOf(locking)).toMatchObject({
    status: "failed",
    message: expect.stringMatching(message),
  });
});

test.for(["locks its file", "reads without a lock", "has a lease"])(
  "a store that %s passes",
  async (locking) => {
    const result = await resultOf(locking);
    expect(result).toMatchObject({ status: "passed" });
    expect(result?.notes ?? []).toEqual([]);
  },
);

test("a store that no other process sees passes with a note", async () => {
  expect(await resultOf("has a store for each process")).toMatchObject({
    status: "passed",
    notes: [expect.stringContaining("tested in one process")],
  });
});

test("a smoke run starts no second process", async () => {
  expect(await resultOf("reads its lock file", "--smoke")).toMatchObject({ status: "passed" });
});
