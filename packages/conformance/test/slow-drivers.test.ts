/** A driver's speed decides neither which cases run, nor whether it counts as hung. */

import { setTimeout as sleep } from "node:timers/promises";
import {
  BackendError,
  createBackend,
  type Driver,
  encodeSnapshot,
  wrapBackend,
} from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { mutants } from "../mutants/index.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../src/checks/fixtures/fixtures.ts";
import { snapshotEntry } from "../src/checks/fixtures/snapshot-entry.ts";
import { scenario } from "../src/checks/scenarios/checks.ts";
import { restoreLargeSnapshot } from "../src/checks/scenarios/steps/sizes.ts";
import { createPaint } from "../src/cli/paint.ts";
import { summaryLines } from "../src/cli/summary.ts";
import {
  currentRequirement,
  requirements,
  runSuite,
  type Subject,
  wrapSubject,
} from "../src/index.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { fakeSubject, runAll, runOne } from "./support/fake-backend.ts";
import { pass, timeoutMs, useManualTimeouts } from "./support/manual-timeouts.ts";

/** Each `put` takes a third of the timeout. */
function slowSubject(): Subject {
  const driver: Driver = {
    load: async () => ({ entries: [] }),
    put: () => pass(timeoutMs / 3),
    remove: async () => {},
    close: async () => {},
    maxConcurrentWrites: 1,
  };
  return fakeSubject({ open: () => createBackend(driver, { name: "slow" }) });
}

test("a restore may outlast the timeout while its driver writes", async () => {
  useManualTimeouts();
  const report = await runOne(
    async ({ backend }) => {
      const manifests = Array.from({ length: 9 }, (_, index) =>
        fixturesOf(backend).manifest({ name: `r-${index}` }),
      );
      await backend.restore(encodeSnapshot(manifests.map(snapshotEntry)));
    },
    slowSubject(),
    { timeoutMs },
  );
  expect(report.message ?? report.status).toBe("passed");
});

test("a call that writes one key again and again times out", async () => {
  useManualTimeouts();
  const retrying = wrapSubject(slowSubject(), (inner) =>
    wrapBackend(inner, {
      async apply(format, body) {
        for (;;) await inner.delete((await inner.apply(format, body)).ref);
      },
    }),
  );
  const report = await runOne(
    async ({ backend }) => void (await applyNamed(backend, "a")),
    retrying,
    { timeoutMs },
  );
  expect(report).toMatchObject({ status: "failed", failureKind: "timeout" });
});

test.each([
  ["unavailable", "passed"],
  ["internal", "failed"],
] as const)("a handle that is %s while it loads a large restore has %s", async (code, status) => {
  let refusals = 0;
  const reloading = wrapSubject(remoteSubject(), (inner) =>
    wrapBackend(inner, {
      restore: (bytes) => inner.restore(bytes).finally(() => (refusals = 2)),
      list: (...args) =>
        refusals-- > 0 ? Promise.reject(new BackendError(code, "loading")) : inner.list(...args),
    }),
  );
  const report = await runOne(scenario(restoreLargeSnapshot({ count: 5 })), reloading);
  expect(report.status).toBe(status);
});

function emptying(): Subject {
  return mutants.find(({ id }) => id === "deleted-by-emptying")?.make(() => {}) as Subject;
}

test("a crash finds a state that lasts one turn, also at the end of a slow write", async () => {
  const slow = wrapSubject(emptying(), (inner) =>
    wrapBackend(inner, { delete: (ref) => sleep(200).then(() => inner.delete(ref)) }),
  );
  const report = await runAll(requirements, slow, { ids: ["DUR-008"], quick: true });
  expect(report.requirements[0]?.message).toMatch(/apply a, then delete a.*corrupt/);
});

/** The results of a quick run in which each apply moves the clock this far. */
async function quickRun(subject: Subject, applyMs: number) {
  let applies = 0;
  // Those of DUR-008 vary with the turns that a write takes, so its notes count its cases.
  let appliesOfPrograms = 0;
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + applies * applyMs);
  onTestFinished(() => clock.mockRestore());
  const counted = wrapSubject(subject, (inner) =>
    wrapBackend(inner, {
      apply(format, body, options) {
        applies++;
        if (currentRequirement() === "CONC-001") appliesOfPrograms++;
        return inner.apply(format, body, options);
      },
    }),
  );
  const options = {
    ids: ["CONC-001", "DUR-008"],
    quick: true,
    maxHandles: 8,
    repeatFailures: false,
  };
  const report = await runAll(requirements, counted, options);
  clock.mockRestore();
  return {
    appliesOfPrograms,
    results: report.requirements.map(({ id, status, notes }) => ({ id, status, notes })),
  };
}

test.each([
  ["passed", durableMemory()],
  ["failed", emptying()],
])("a quick run that has %s runs the same cases at any speed", async (status, subject) => {
  const fast = await quickRun(subject, 0);
  expect(fast.results).toContainEqual(expect.objectContaining({ id: "DUR-008", status }));
  expect(await quickRun(subject, 2_000)).toEqual(fast);
});

test.each([
  [1, false],
  [14, true],
])("after a quick run of %i minutes, advice on speed is %s", async (minutes, isGiven) => {
  const report = await runSuite([durableMemory()], requirements, {
    ids: ["CORE-001"],
    quick: true,
  });
  const subjects = report.subjects.map((each) => ({ ...each, durationMs: minutes * 60_000 }));
  const lines = summaryLines(
    { ...report, subjects },
    { paint: createPaint(false), reportPath: undefined },
  );
  expect(lines.join("\n").includes("batchWrites and replaceAll")).toBe(isGiven);
});
