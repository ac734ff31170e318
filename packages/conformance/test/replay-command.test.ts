import { expect, test } from "vitest";
import { runSuite } from "../src/run/run-suite.ts";
import { replayCommand } from "../src/report/replay-command.ts";
import { asCommanded } from "./support/as-commanded.ts";
import { fakeSubject, requirement } from "./support/fake-backend.ts";

const suite = [requirement("T-1", () => {})];
const subjects = [fakeSubject({ name: "a" }), fakeSubject({ name: "b" })];

async function commanded(modules: readonly string[], full = false) {
  return asCommanded(
    await runSuite(subjects, suite, { seed: 7, full }),
    "npx conformance",
    modules,
  );
}

test("one command covers all the given subjects", async () => {
  const report = await commanded(["./a.ts", "./it's b.ts"]);
  expect(replayCommand(report, report.subjects, "T-1")).toBe(
    `npx conformance ./a.ts './it'\\''s b.ts' --filter T-1 --seed 7`,
  );
  expect(replayCommand(report, report.subjects.slice(0, 1), "T-1")).toBe(
    "npx conformance ./a.ts --filter T-1 --seed 7",
  );
});

test("a run at full size is repeated at full size, because a smaller one may miss the bug", async () => {
  const report = await commanded(["a.ts", "b.ts"], true);
  expect(replayCommand(report, report.subjects, "T-1")).toMatch(/ --seed 7 --full$/);
});

test("a report from runSuite has no command", async () => {
  const report = await runSuite(subjects, suite, { seed: 7 });
  expect(replayCommand(report, report.subjects, "T-1")).toBeUndefined();
});
