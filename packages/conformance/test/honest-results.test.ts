/** A report must not claim more than the run has shown. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { groupFailures } from "../src/report/failure-groups.ts";
import { renderReport } from "../src/report/formats.ts";
import type { Report } from "../src/verdict/report.ts";
import { verdictOf } from "../src/report/wording.ts";
import type { Context } from "../src/stores/context.ts";
import { runSuite } from "../src/run/run-suite.ts";
import { afterTimeJump } from "../src/stores/timing/time-jump.ts";
import { fakeBackend, fakeSubject, runAll, runOne, requirement } from "./support/fake-backend.ts";
import { fail } from "../src/checks/assertions.ts";

const pass = (): void => {};

function expectInReports(report: Report, text: string): void {
  for (const format of ["html", "markdown"] as const) {
    expect(Object.values(renderReport(report, format)).join()).toContain(text);
  }
}

describe("a check that finds its requirement not applicable", () => {
  const idle = requirement("T-1", (context) => context.notApplicable?.("there is no kinds()"));

  test("is counted as that, and not as passed", async () => {
    const report = await runAll([idle, requirement("T-2", pass)]);
    expect(report.profiles.core).toMatchObject({
      result: "conformant",
      passed: 1,
      notApplicable: 1,
    });
    expect(report.notApplicableReasons).toEqual({ "T-1": "there is no kinds()" });
  });

  test("does not make a run of nothing else conformant", async () => {
    expect(verdictOf(await runSuite([fakeSubject()], [idle])).exitStatus).toBe(2);
  });
});

test("reports show a check's notes", async () => {
  const cutShort = requirement("T-1", (context) => context.note?.("ran 12 of 40 sequences"));
  expectInReports(await runSuite([fakeSubject()], [cutShort]), "T-1: ran 12 of 40 sequences");
});

test("reports say when CI=true or quick mode changed the size of the run", async () => {
  vi.stubEnv("CI", "true");
  onTestFinished(() => void vi.unstubAllEnvs());
  const suite = [requirement("T-1", pass)];
  expectInReports(await runSuite([fakeSubject()], suite), "full size (because CI=true)");
  expectInReports(await runSuite([fakeSubject()], suite, { full: false }), "default size");
  expectInReports(await runSuite([fakeSubject()], suite, { quick: true }), "quick mode");
  expectInReports(await runSuite([fakeSubject()], suite, { thoroughSeconds: 1 }), "minimal mode");
});

test.concurrent.each([
  ["a timeout on an overloaded machine is inconclusive", "timeout", 1_100, "slow", "skipped"],
  ["so is a silent change stream", "unavailable", 1_100, "slow", "skipped"],
  ["a timeout on an idle machine fails", "timeout", 1_100, undefined, "failed"],
  ["any other error on an overloaded machine fails", "corrupt", 1_100, "slow", "failed"],
])("the backend's own errors: %s", async (_, code, delayMs, slowness, status) => {
  const snapshot = async (): Promise<never> => {
    await sleep(delayMs);
    throw new BackendError(code, "nothing arrived");
  };
  const subject = fakeSubject({ open: async () => fakeBackend({ snapshot }) });
  const check = async ({ backend }: Context): Promise<void> => void (await backend.snapshot());
  const report = await runOne(check, subject, { measureSlowness: () => slowness });
  expect(report.status).toBe(status);
});

test("a time jump is skipped if Node's timers lack the private fields that it needs", async () => {
  const real = globalThis.setTimeout;
  const withoutFields = (callback: () => void, delay: number): unknown =>
    delay === 3_600_000 ? {} : real(callback, delay);
  vi.stubGlobal("setTimeout", withoutFields);
  onTestFinished(() => void vi.unstubAllGlobals());
  const report = await runOne(() => afterTimeJump(0, 1_000, async () => {}));
  expect(report.status).toBe("skipped");
});

describe("failures with one cause", () => {
  test("a timer that leaks in every requirement is one group, with its message once", async () => {
    const timers: NodeJS.Timeout[] = [];
    onTestFinished(() => timers.forEach(clearTimeout));
    const leak = (count: number) => (): void => {
      for (let i = 0; i < count; i++) timers.push(setTimeout(pass, 60_000));
    };
    const report = await runAll([1, 2, 3].map((count) => requirement(`T-${count}`, leak(count))));
    expect(groupFailures(report.requirements)).toHaveLength(1);
    expect(report.requirements[2]?.message?.match(/leaked/g)).toHaveLength(1);
  });

  test("one driver error is one group, whichever call it surfaces in", async () => {
    const failing = (message: string) => (): never => {
      throw new BackendError("internal", message);
    };
    const report = await runSuite(
      [fakeSubject()],
      [
        requirement("T-1", failing("apply Pod a: socket closed")),
        requirement("T-2", failing("delete Job b: socket closed")),
        requirement("T-3", () => fail("the list is not sorted")),
      ],
    );
    const groups = groupFailures(report.subjects[0]?.requirements ?? []);
    expect(groups.map(({ others }) => others.length)).toEqual([1, 0]);
    const page = renderReport(report, "html")["conformance.html"] ?? "";
    expect(page.indexOf("socket closed")).toBeLessThan(page.indexOf("<table"));
  });
});
