/** A quick run finds what a fault leaves broken, and gives one finding one severity. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { afterEach, describe, expect, test, vi } from "vitest";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { requirements, type RunOptions, runSuite, type Subject } from "../src/index.ts";
import { withDeletesDuringOpen } from "../src/requirements/external/deletes-during-open.ts";
import guardFile from "./fixtures/killed/guard-file.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { runAll, runOne } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";

afterEach(() => void vi.unstubAllEnvs());

const passed = /^passed$/;

async function quickResult(id: string, subject: Subject, options: RunOptions = {}) {
  const [result] = (await runAll(requirements, subject, { ids: [id], quick: true, ...options }))
    .requirements;
  return result?.message ?? result?.status;
}

test.each([
  ["leaves it", /guard.*the next apply.*EEXIST/],
  ["leaves that of one resource", /guard.*the next apply.*EEXIST/],
  ["refuses to open", /its lock still blocks the store/],
  ["removes it", passed],
])("a store that finds a stale lock file and %s", async (habit, result) => {
  vi.stubEnv("GUARD", habit);
  expect(await quickResult("DUR-026", guardFile)).toMatch(result);
});

test("a skipped DUR-002 fails no other check, and the repeat command skips it too", async () => {
  const subject = "test/fixtures/killed/guard-file.ts";
  const args = [subject, "--quick", "--filter=CORE-001,DUR-026", "--skip=DUR-002"];
  expect((await runCommand(args, { GUARD: "refuses to open" })).status).toBe(0);
  const { stdout } = await runCommand(args, { GUARD: "leaves it" });
  expect(stdout).toContain("--skip DUR-002 --filter DUR-026");
});

test.each(["DUR-002", "DUR-008"])("%s finds a store that recovers without its lock", async (id) => {
  const correct = durableMemory({ sharing: "exclusive" });
  const recovered = new Set<string>();
  const unlocked: Subject = {
    ...correct,
    crash(context, survivor) {
      recovered.add(survivor.directory);
      return correct.crash?.(context, survivor) ?? correct.open(survivor);
    },
    reopen: (context) =>
      correct.open(context).catch((error: unknown) => {
        if (!recovered.has(context.directory)) throw error;
        return durableMemory().open(context);
      }),
  };
  expect(await quickResult(id, unlocked)).toMatch(/a second handle opened the exclusive store/);
  expect(await quickResult(id, unlocked, { skip: ["CORE-017"] })).toMatch(passed);
  const listing = { ...unlocked, knownFailures: { "CORE-017": "accepted" } };
  expect(await quickResult(id, listing)).toMatch(passed);
  expect(await quickResult(id, correct)).toMatch(passed);
});

test.each([
  ["ignores", /a second handle opened the exclusive store/],
  ["reports", passed],
])("a driver that %s a connection error while it takes its lock", async (habit, result) => {
  const subject = remoteSubject({ isExclusive: true, hasEndpoint: true }, (inner) => {
    let isFenced = true;
    return {
      async lock() {
        // More requests than a quick run samples of other calls.
        for (let request = 0; request < 6; request++) await inner.readPosition();
        await inner.lock().catch((error: unknown) => {
          if (habit === "reports" || BackendError.is(error, "locked")) throw error;
          isFenced = false;
        });
      },
      commit: (transaction) => inner.commit({ ...transaction, isFenced }),
    };
  });
  expect(await quickResult("CORE-027", subject)).toMatch(result);
});

describe.each([true, false])("a key vanishes during a load (endpoint: %s)", (hasEndpoint) => {
  test.each([
    ["throws", /another handle deleted resources should have resolved/],
    ["stops", /list after an open .* another handle deleted resources/],
    ["stops, and reads the oldest key first", /list after an open/],
    ["goes on", passed],
  ])("and the load %s", async (habit, result) => {
    const subject = remoteSubject({ hasEndpoint }, (inner, { api }) => ({
      async readRows() {
        const rows = [];
        const listed = [...(await inner.readRows())];
        if (habit.includes("oldest")) listed.sort((one, other) => one.position - other.position);
        for (const { key } of listed) {
          const [row] = await api.range(key, "", 1);
          if (row?.key === key) rows.push(row);
          else if (habit === "throws") throw new Error("the value is null");
          else if (habit.startsWith("stops")) break;
        }
        return rows;
      },
    }));
    // The random scenario before this case can also meet the bug, by luck.
    const report = await runOne(
      withDeletesDuringOpen(async () => {}),
      subject,
      { quick: true },
    );
    expect(report.message ?? report.status).toMatch(result);
    expect((await quickResult("EXT-013", subject)) === "passed").toBe(result === passed);
  });
});

test("an outage that is reported as internal fails only EXT-019, whichever check meets it", async () => {
  const subject = remoteSubject(
    {
      hasEndpoint: true,
      feedTimeoutMs: 2_000,
    },
    (inner) => {
      let connection = inner.connection();
      return {
        // Like a pool, it learns of a broken connection only when it next uses it.
        async sync() {
          const wasBroken = connection.isClosed;
          connection = inner.connection();
          if (wasBroken) throw new Error("Connection is closed");
          return await inner.sync();
        },
        commit: (transaction) =>
          inner.commit(transaction).catch(() => Promise.reject(new Error("Connection is closed"))),
      };
    },
  );
  const ids = ["EXT-017", "EXT-019"];
  const report = await runSuite([subject], requirements, {
    ids,
    quick: true,
    repeatFailures: false,
  });
  const advice = expect.stringContaining('throw "unavailable"');
  expect(report.subjects[0]?.requirements).toMatchObject([
    { status: "passed", warnings: [advice] },
    { status: "failed", level: "SHOULD", message: advice },
  ]);
  expect(report.exitStatus).toBe(0);
});

test("EXT-021 does not pass if the handle could reconnect before its case was set up", async () => {
  const inner = remoteSubject();
  let first: StoreBackend | undefined;
  let isCut = false;
  const showsRollback = async () =>
    (await first?.list("ConfigMap", "default", "json").catch(() => undefined))?.items.length === 2;
  const subject: Subject = {
    ...inner,
    open: async (context) => (first = await inner.open(context)),
    async disconnect(context) {
      const reconnect = await inner.disconnect?.(context);
      await reconnect?.();
      isCut = true;
    },
    async crash(context, survivor) {
      if (isCut) await inner.cleanup?.(survivor);
      const copy = await inner.crash?.(context, survivor);
      // Left to its back-off, the handle might reconnect only after the new writes.
      if (isCut) while (!(await showsRollback())) await sleep(5);
      return copy as StoreBackend;
    },
  };
  const { notApplicableReasons } = await runAll(requirements, subject, { ids: ["EXT-021"] });
  expect(notApplicableReasons?.["EXT-021"]).toContain("nothing was tested");
});
