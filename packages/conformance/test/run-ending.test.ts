/** What the command says while requirements run, and about failures and gaps at the end. */

import { expect, onTestFinished, test } from "vitest";
import { createProgress } from "../src/cli/progress.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { createTerminal } from "../src/cli/terminal.ts";
import { requirements, runSuite } from "../src/index.ts";
import { renderReport } from "../src/report/formats.ts";
import { resolveSettings } from "../src/stores/check-settings.ts";
import { canDisconnect } from "../src/requirements/conditions.ts";
import { inProcessExecutor } from "../src/run/executor.ts";
import { measureSlowness } from "../src/stores/timing/machine.ts";
import { runSuiteOn } from "../src/run/run-suite.ts";
import { remote, remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { fakeSubject, requirement } from "./support/fake-backend.ts";

const { paint } = createTerminal(process.stdout, { NO_COLOR: "1" });

test("an unexplained failure is headed by the requirement that it violates", async () => {
  const forgetful = remote(() => ({ readRows: async () => [] }), { isExclusive: true })(() => {});
  const report = await runSuite([forgetful], requirements, { ids: ["CORE-106"] });
  for (const each of report.subjects[0]?.requirements ?? [])
    Reflect.deleteProperty(each, "explanation");
  const [cited] = /CORE-\d+/.exec(report.subjects[0]?.requirements[0]?.message ?? "") ?? [];
  expect(cited).toBe("CORE-070");
  const text = summaryLines(report, { paint, reportPath: undefined }).join("\n");
  expect(text).toMatch(/^ {2}failed CORE-070 MUST .*\n {4}found by CORE-106: /m);
  expect(renderReport(report, "markdown")["conformance.md"]).toContain("**failed** `CORE-070`");
  expect(renderReport(report, "html")["conformance.html"]).toContain("Found by");
});

test("one line sums up what several subjects left untested", async () => {
  const subjects = [remoteSubject(), remoteSubject({ isExclusive: true })];
  const report = await runSuite(subjects, requirements, { ids: ["CORE-002", "CORE-114"] });
  const about = (verbose: boolean): string[] =>
    summaryLines(report, { paint, reportPath: "r.html", verbose }).filter((line) =>
      /not tested/i.test(line),
    );
  expect(about(false)).toEqual([
    "Not tested: a permanent failure of the system. The report has the details.",
  ]);
  expect(about(true)).toHaveLength(2);
});

test.each([
  ["DUR-026", false],
  ["T-1", true],
])("after a pass of %s, the summary speaks of a connection: %s", async (id, expected) => {
  const suite = [
    requirement(id, () => {}),
    requirement("T-2", () => {}, { appliesTo: canDisconnect }),
  ];
  const report = await runSuite([fakeSubject()], suite);
  const text = summaryLines(report, { paint, reportPath: undefined }).join("\n");
  expect(text.includes("lost connection")).toBe(expected);
  expect(renderReport(report, "html")["conformance.html"]).toContain("lost connection");
});

test.each(["conformance a.ts", undefined])("a quick run says so once (%s)", async (wholeRun) => {
  const suite = [requirement("T-1", () => {})];
  const report = await runSuite([fakeSubject()], suite, { quick: true, full: false });
  const lines = summaryLines(report, { paint, reportPath: undefined, wholeRun });
  expect(lines.filter((line) => line.includes("quick"))).toHaveLength(1);
});

test("the status names what is still running", async () => {
  const shown = Promise.withResolvers<string>();
  const status = (text: string): void => {
    if (text.includes("1/2")) shown.resolve(text);
  };
  const terminal = { paint, isLive: true, line: () => {}, status };
  const progress = createProgress(terminal, false);
  const suite = [
    requirement("T-1", () => {}),
    requirement("T-2", async () => void (await shown.promise)),
  ];
  const executor = progress.follow(inProcessExecutor(resolveSettings({}), 2));
  await runSuiteOn(executor, [fakeSubject()], suite, {
    observe: (event) => progress.observe(event),
  });
  expect(await shown.promise).toMatch(/; running T-2$/);
});

test("no overload explains an hour without a response", () => {
  expect(measureSlowness(3_600_000)).toBeUndefined();
});

test("a leak is one cause with its own advice, whichever requirements meet it", async () => {
  const leak = (): void => {
    const timer = setTimeout(() => {}, 8_000);
    onTestFinished(() => clearTimeout(timer));
  };
  const suite = [requirement("CORE-027", leak), requirement("EXT-019", leak, { level: "SHOULD" })];
  const report = { ...(await runSuite([fakeSubject()], suite)), command: "conformance" };
  const text = summaryLines(report, { paint, reportPath: undefined }).join("\n");
  expect(text.match(/leaked a timer/g)).toHaveLength(1);
  expect(text).toContain("timeout option");
  expect(text).not.toContain("explain");
});
