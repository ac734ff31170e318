import { expect, test } from "vitest";
import { runSuite } from "../src/run/run-suite.ts";
import { parseArguments } from "../src/cli/parse-arguments.ts";
import { givenOptions, replayCommand, replayOptions } from "../src/report/replay-command.ts";
import { type CheckOptions, resolveSettings } from "../src/stores/check-settings.ts";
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

test.each<CheckOptions>([
  { quick: true, seed: -3 },
  { thoroughSeconds: 1 },
  { thoroughSeconds: 4, full: true },
  { thoroughSeconds: 120, full: true },
  { full: true, life: "3:0x1,5x24", maxHandles: 7, timeoutMs: 1_500 },
])("the printed flags select the settings of %o again", async (options) => {
  const report = await runSuite(subjects, suite, options);
  const printed = replayOptions({ id: "T-1", ...(options.life && { life: options.life }) }, report);
  const parsed = parseArguments(["a.ts", ...givenOptions(options), ...printed.split(" ")]);
  expect(resolveSettings(parsed)).toEqual(resolveSettings(options));
});

test("--lives and --life are other names of --scenario-seconds and --scenario", () => {
  expect(parseArguments(["a.ts", "--lives=1", "--life=3:0x1"])).toEqual(
    parseArguments(["a.ts", "--scenario-seconds=1", "--scenario=3:0x1"]),
  );
});
