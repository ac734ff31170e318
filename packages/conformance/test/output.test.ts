import { PassThrough } from "node:stream";
import { describe, expect, test } from "vitest";
import { align } from "../src/cli/align.ts";
import { createPaint } from "../src/cli/paint.ts";
import { createProgress } from "../src/cli/progress.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { createTerminal } from "../src/cli/terminal.ts";
import { ScenarioError } from "../src/checks/scenarios/scenario-error.ts";
import { runSuite } from "../src/run/run-suite.ts";
import { kitVersion } from "../src/run/kit-version.ts";
import { asCommanded } from "./support/as-commanded.ts";
import { hasHook } from "../src/requirements/conditions.ts";
import type { Requirement } from "../src/requirements/requirement.ts";
import { fakeSubject, requirement } from "./support/fake-backend.ts";

const suite = [
  requirement("T-1", () => {}),
  requirement("T-2", () => {
    throw new Error("falls short\nand how");
  }),
  requirement("T-3", (context) => context.skip("cannot be seen from here")),
  requirement("T-4", () => {
    throw new Error("as listed");
  }),
];
const subject = fakeSubject({
  knownFailures: { "T-4": "the author knows", "T-9": "no such thing" },
});

/** A stream that may pose as a terminal, and a way to read what was written to it. */
function stream(isTTY: boolean, columns = 80) {
  const through = Object.assign(new PassThrough({ encoding: "utf8" }), { isTTY, columns });
  return { through, written: () => String(through.read() ?? "") };
}

describe("the summary", () => {
  test("lists what did not pass, counts everything and ends with the verdict", async () => {
    const result = await runSuite([subject], suite, { seed: 5, full: false });
    const report = asCommanded(result, "npx conformance", ["./my backend.ts"]);
    const options = { paint: createPaint(false), reportPath: "out/conformance.html" };
    expect(summaryLines(report, options)).toEqual([
      "",
      "fake",
      "  error knownFailures lists T-9, which is not a requirement: remove it",
      "  failed T-2 MUST title of T-2",
      "    falls short",
      thrownHere,
      "    npx conformance './my backend.ts' --filter T-2 --seed 5",
      "  skipped T-3 MUST title of T-3",
      "    cannot be seen from here",
      "  known failure T-4 MUST title of T-4",
      "    the author knows: as listed",
      "  cut short by known failures, so they may hide other bugs: T-4",
      "  to accept these failures for now, add: --known-failure T-2",
      "",
      "subject  profile  result          passed  failed  skipped  known failures",
      "fake     core     not-conformant       1       1        1               1",
      "",
      "Not conformant: fake. Report: out/conformance.html",
    ]);
  });
});

const thrownHere = expect.stringMatching(/^ +\(thrown at .*output\.test\.ts:\d+:\d+\)$/);

test("of failed scenarios with one cause, the shortest is shown", async () => {
  const failing = [3, 1, 2].map((steps, i) =>
    requirement(`T-${i}`, () => {
      throw new ScenarioError(`wrong ${i}`, Array<string>(steps).fill("a step"), "0:1x1");
    }),
  );
  const result = await runSuite([fakeSubject()], failing, { seed: 5, full: false });
  const options = { paint: createPaint(false), reportPath: undefined };
  expect(summaryLines(result, options).slice(2, 6)).toEqual([
    "  failed T-1 MUST title of T-1",
    "    wrong 1",
    "      1. a step",
    "    same cause: T-2, T-0",
  ]);
});

test("failures from the same place are shown once, with the ids of the others", async () => {
  const failing = Array.from({ length: 11 }, (_, i) =>
    requirement(`T-${i}`, () => {
      if (i === 5) throw new Error("another line");
      throw new Error("one and the same");
    }),
  );
  const result = await runSuite([fakeSubject()], failing, { seed: 5, full: false });
  const report = asCommanded(result, "conformance", ["./my.ts"]);
  const options = { paint: createPaint(false), reportPath: undefined };
  expect(summaryLines(report, options).slice(2, -5)).toEqual([
    "  failed T-0 MUST title of T-0",
    "    one and the same",
    thrownHere,
    "    same cause: T-1, T-2, T-3, T-4, T-6, T-7, T-8, T-9 and 1 more",
    "    conformance ./my.ts --filter T-0 --seed 5",
    "  failed T-5 MUST title of T-5",
    "    another line",
    thrownHere,
    "    conformance ./my.ts --filter T-5 --seed 5",
    "  to accept these failures for now, add: --known-failure T-0,T-5",
  ]);
});

test("a provisional failure is marked as such, and not grouped with a binding one", async () => {
  const falls = (): never => {
    throw new Error("falls short");
  };
  const since = `${kitVersion().split(".")[0]}.99.0`;
  const both = [requirement("T-1", falls, { since }), requirement("T-2", falls)];
  const result = await runSuite([fakeSubject()], both, { seed: 5, full: false });
  const report = asCommanded(result, "conformance", ["./my.ts"]);
  const options = { paint: createPaint(false), reportPath: undefined };
  expect(summaryLines(report, options).slice(2, -5)).toEqual([
    "  failed T-2 MUST title of T-2",
    "    falls short",
    thrownHere,
    "    conformance ./my.ts --filter T-2 --seed 5",
    "  failed T-1 MUST title of T-1",
    "    falls short",
    thrownHere,
    "    provisional: does not affect the verdict until the next major version",
    "    conformance ./my.ts --filter T-1 --seed 5",
    "  to accept these failures for now, add: --known-failure T-2",
  ]);
});

test("the table counts what does not apply, and a report without a command has no replay line", async () => {
  const others = ["T-5", "T-6"].map((id) => requirement(id, () => {}, { appliesTo: () => false }));
  const report = await runSuite([fakeSubject()], [...suite.slice(0, 2), ...others], {
    seed: 5,
    full: false,
  });
  const lines = summaryLines(report, { paint: createPaint(false), reportPath: undefined });
  expect(lines.slice(2)).toEqual([
    "  failed T-2 MUST title of T-2",
    "    falls short",
    thrownHere,
    "",
    "subject  profile  result          passed  failed  skipped  not applicable",
    "fake     core     not-conformant       1       1        0               2",
    "",
    "Not conformant: fake.",
  ]);
});

describe("progress", () => {
  const run = async (
    isTTY: boolean,
    environment: Record<string, string>,
    verbose = false,
    others: readonly Requirement[] = [],
  ) => {
    const { through, written } = stream(isTTY);
    const progress = createProgress(createTerminal(through, environment), verbose);
    await runSuite([subject], [...suite, ...others], {
      seed: 5,
      observe: (event) => progress.observe(event),
    });
    return written();
  };

  test("in a log: a line at the start, for each failure and at the end", async () => {
    const lines = (await run(false, {})).trimEnd().split("\n");
    expect(lines).toHaveLength(3);
    expect(lines[0]).toMatch(/^fake: 0\/4 checked/);
    expect(lines[1]).toBe("fake: failed T-2 falls short");
    expect(lines[2]).toMatch(/^fake: 4\/4 checked, 1 failed, \d+\.\d s$/);
  });

  test("each cause prints at once with its command, and only once", async () => {
    const { through, written } = stream(false);
    const progress = createProgress(
      createTerminal(through, {}),
      false,
      (_, { id }) => `repeat ${id}`,
    );
    const failing = ["one", "other", "one"].map((message, i) =>
      requirement(`T-${i}`, () => {
        if (i === 1) throw new TypeError(message);
        throw new Error(message);
      }),
    );
    await runSuite([fakeSubject()], failing, {
      concurrency: 1,
      observe: (event) => progress.observe(event),
    });
    expect(written().split("\n").slice(1, -2)).toEqual([
      "fake: failed T-0 one",
      "    repeat T-0",
      "fake: failed T-1 other",
      "    repeat T-1",
    ]);
  });

  test("says how many do not apply", async () => {
    const other = requirement("T-5", () => {}, { appliesTo: () => false });
    const lines = (await run(false, {}, false, [other])).trimEnd().split("\n");
    expect(lines[0]).toMatch(/^fake: 0\/4 checked, 1 not applicable, \d+\.\d s$/);
    expect(lines[2]).toMatch(/^fake: 4\/4 checked, 1 failed, 1 not applicable, \d+\.\d s$/);
  });

  test("keeps its total if a check finds that it does not apply", async () => {
    const other = requirement("T-5", (context) => context.notApplicable("it has no pages"));
    expect(await run(false, {}, false, [other])).toMatch(/0\/5 checked.*5\/5 checked/s);
  });

  test("on a terminal: one line that is rewritten and gone at the end", async () => {
    const written = await run(true, {});
    expect(written).toContain("\r\u001b[2Kfake: 0/4 checked");
    expect(written.endsWith("\r\u001b[2K")).toBe(true);
    expect(written).toContain("\u001b[31mfailed\u001b[39m T-2");
  });

  test("NO_COLOR takes the colour away, a dumb terminal the rewriting too", async () => {
    expect(await run(true, { NO_COLOR: "1" })).not.toMatch(/\u001b\[\d+m/);
    expect(await run(true, { TERM: "dumb" })).not.toContain("\u001b");
  });

  test("verbose: a line for every requirement, and the details of failures", async () => {
    const written = await run(false, {}, true);
    for (const { id } of suite) expect(written).toContain(` ${id} MUST `);
    expect(written).toContain("and how");
  });

  test("verbose: the requirements that do not apply, with the reason", async () => {
    const others = [requirement("T-5", () => {}, { appliesTo: hasHook("compact") })];
    expect(await run(false, {}, true, others)).toContain(
      "not applicable T-5: it applies only where the subject has `compact`",
    );
    expect(await run(false, {}, false, others)).not.toContain("T-5");
  });

  test("a status line never outgrows the terminal", () => {
    const { through, written } = stream(true, 20);
    createTerminal(through, {}).status("x".repeat(50));
    expect(written().replace("\r\u001b[2K", "")).toHaveLength(19);
  });
});

test("columns are as wide as their widest cell, colours aside", () => {
  const { red } = createPaint(true);
  expect(
    align(
      [
        ["a", red("bb"), "1"],
        ["ccc", "d", "23"],
      ],
      [2],
    ),
  ).toEqual([`a    ${red("bb")}   1`, "ccc  d   23"]);
});

test.for([
  [false, "1", true],
  [true, "0", false],
] as const)("with a terminal %s and FORCE_COLOR=%s, colour is %s", ([isTTY, forced, isOn]) => {
  const { paint } = createTerminal(stream(isTTY).through, { FORCE_COLOR: forced });
  expect(paint.red("a") !== "a").toBe(isOn);
});

test("the counts fit a narrow terminal", async () => {
  const { paint, columns } = createTerminal(stream(true, 60).through, { NO_COLOR: "1" });
  const lines = summaryLines(await runSuite([subject], suite), {
    paint,
    columns,
    reportPath: undefined,
  });
  expect(lines).toContain("    1 passed, 1 failed, 1 skipped, 1 known failures");
});

test("the report says why a requirement does not apply", async () => {
  const needsCrash = requirement("T-5", () => {}, { appliesTo: hasHook("crash") });
  const { subjects } = await runSuite([subject], [...suite, needsCrash]);
  expect(subjects[0]?.notApplicableReasons).toEqual({ "T-5": expect.stringContaining("crash") });
});
