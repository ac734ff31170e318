/** A requirement has the same result, however the suite is started. */

import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { outcomeOf } from "../src/verdict/outcome.ts";
import type { Report, RequirementReport } from "../src/verdict/report.ts";
import { runVitest, type TestResult } from "./support/run-vitest.ts";
import { commandWithHabit, habitEnvironment } from "./support/with-habit.ts";

interface Result {
  readonly isGreen: boolean;
  /** By the requirement's id. */
  readonly outcomes: Readonly<Record<string, string>>;
}

function resultOf(status: number | null, reports: readonly RequirementReport[] = []): Result {
  const outcomes = Object.fromEntries(reports.map((each) => [each.id, outcomeOf(each)]));
  return { isGreen: status === 0, outcomes };
}

async function byCommand(habit: string, filter: string, workers: string): Promise<Result> {
  const args = ["--filter", filter, "--workers", workers];
  const { status, report } = await commandWithHabit(habit, "module", args);
  return resultOf(status, report.requirements);
}

function byRunSuite(habit: string, filter: string): Result {
  const args = [join(import.meta.dirname, "fixtures/run-suite.ts"), "./habits.ts", filter];
  const env = { ...process.env, CI: "", ...habitEnvironment(habit) };
  const { status, stdout } = spawnSync(process.execPath, args, { env, encoding: "utf8" });
  return resultOf(status, (JSON.parse(stdout) as Report).subjects[0]?.requirements);
}

function outcomeOfTest({ status, failureMessages: [message = ""] }: TestResult): string {
  if (status === "skipped") return "skipped and green";
  if (message.includes("required, but not tested: inconclusive")) return "inconclusive";
  return message.includes("required, but not tested") ? "skipped" : status;
}

async function byVitest(
  habit: string,
  filter: string,
  strict: boolean,
): Promise<Result & { readonly output: string }> {
  const environment = { ...habitEnvironment(habit), FILTER: filter, ...(strict && { STRICT: "" }) };
  const { status, results, output } = await runVitest(["habit.ts"], environment);
  const outcomes = results.map((each) => [each.title.split(" ")[0], outcomeOfTest(each)]);
  return { isGreen: status === 0, outcomes: Object.fromEntries(outcomes), output };
}

test.each([
  ["logger on first use", true, { "CORE-100": "passed", "DUR-002": "passed", "DUR-027": "passed" }],
  ["rewrites in place", false, { "CORE-100": "passed", "DUR-026": "failed" }],
  ["no copy", false, { "CORE-100": "passed", "DUR-003": "skipped" }],
  ["new directory on import", false, { "CORE-100": "passed", "DUR-026": "inconclusive" }],
])("a subject with the habit '%s' has one result", async (habit, isGreen, outcomes) => {
  const filter = Object.keys(outcomes).join(",");
  const { output: _, ...vitest } = await byVitest(habit, filter, true);
  const expected = { isGreen, outcomes };
  expect({
    oneWorker: await byCommand(habit, filter, "1"),
    twoWorkers: await byCommand(habit, filter, "2"),
    runSuite: byRunSuite(habit, filter),
    vitest,
  }).toEqual({ oneWorker: expected, twoWorkers: expected, runSuite: expected, vitest: expected });
});

describe("under vitest, a subject without `module`", () => {
  const filter = "CORE-100,DUR-002,DUR-026";

  test("fails the kill tests with strict", async () => {
    const { outcomes, output } = await byVitest("no module", filter, true);
    expect(outcomes).toEqual({ "CORE-100": "passed", "DUR-002": "skipped", "DUR-026": "skipped" });
    expect(output).toContain("with module: import.meta.url");
  });

  test("otherwise passes, and is told once what was not tested", async () => {
    const { isGreen, output } = await byVitest("no module", filter, false);
    expect(isGreen).toBe(true);
    expect(output).toContain("  DUR-002, DUR-026: the subject has no module");
    expect(output.match(/strict: true/g)).toHaveLength(1);
  });
});

test("without strict, a child that cannot import the subject still fails DUR-002", async () => {
  const { outcomes } = await byVitest("throws in a child", "DUR-002,DUR-026", false);
  expect(outcomes).toEqual({ "DUR-002": "inconclusive", "DUR-026": "skipped and green" });
});

test("under vitest, listing DUR-001 accepts every child that has another store", async () => {
  const selection = { FILTER: "DUR-002", KNOWN: "DUR-001", STRICT: "" };
  const environment = { ...habitEnvironment("keeps data in memory"), ...selection };
  const { status, output } = await runVitest(["habit.ts"], environment);
  expect(output).toContain("known failure: accepted (same cause as DUR-001)");
  expect(status).toBe(0);
});
