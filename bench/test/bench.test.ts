/** Tests the benchmark runner: suites run, and the report matches what was measured. */

import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { etcd } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { currentMachine, type Spread, spreadOf } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { loadSuite, suiteNames } from "../src/load-suites.ts";
import { manifest, manifestBytes } from "../src/manifests.ts";
import type { BenchReport } from "../src/results.ts";
import { runCase } from "../src/run-case.ts";
import { withSummary } from "../src/summary.ts";
import { withResults } from "../src/write-benchmarks.ts";

/** Runs the command in a temporary directory, which receives the report. */
async function bench(...args: readonly string[]) {
  const directory = mkdtempSync(join(tmpdir(), "engenho-bench-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const main = join(import.meta.dirname, "../src/main.ts");
  const options = ["--expose-gc", "--conditions=@engenho/source", main, ...args];
  const { stdout } = await promisify(execFile)(process.execPath, options, { cwd: directory });
  const report = readFileSync(join(directory, "reports/bench.json"), "utf8");
  return { stdout, report: JSON.parse(report) as BenchReport };
}

test.each([
  [["--write", "--only", "get"], "--write replaces a suite's results"],
  [["--write", "--small"], "--write replaces a suite's results"],
  [["sdk", "--tiny", "--only", "no such case"], 'No case has "no such case" in its name.'],
  [["nonsense"], 'Unknown suite "nonsense".'],
])("%j runs nothing and says why", async (args, why) => {
  const refusal: unknown = await bench(...args).catch((error: unknown) => error);
  expect(refusal).toMatchObject({ code: 2, stderr: expect.stringContaining(why) });
});

/** The SDK suite covers every kind of figure. Suites that start servers run only in the soak. */
const names = process.env["SOAK"] === "true" ? suiteNames() : ["sdk", "fs"];

/** A suite whose server is missing has no cases. */
const suites = (await Promise.all(names.map(loadSuite))).filter((one) => one.cases.length > 0);

test.each(suites)("$name runs and gives every figure", async ({ name, cases: all }) => {
  const only = name === "sdk" || process.env["SOAK"] === "true" ? "" : (all[0]?.name ?? "");
  const cases = all.filter((each) => each.name.includes(only));
  const { stdout, report } = await bench(name, "--tiny", "--only", only);
  const results = report.suites[0]?.cases ?? [];
  expect(results.map((result) => result.name)).toEqual(cases.map((each) => each.name));
  for (const [index, result] of results.entries()) {
    const { subject, floor, peers = [], bar } = cases[index] as BenchCase;
    const contestants = [subject, ...(floor === undefined ? [] : [floor]), ...peers];
    expect(result.rows.map((row) => row.name)).toEqual(contestants.map((one) => one.name));
    expect(result.isMet === null, result.name).toBe(bar === undefined);
    for (const { name: who } of result.rows) expect(stdout).toContain(who);
    const incomplete = result.rows.filter(({ figure, ratio }) =>
      // Tiny runs may show no memory growth, and then have no ratio.
      result.measures === "memory"
        ? typeof figure.median !== "number"
        : !isComplete(figure) || !isComplete(ratio ?? figure),
    );
    expect(incomplete, result.name).toEqual([]);
  }
});

test("a suite whose server is missing reports that and is skipped", async () => {
  vi.stubEnv(etcd.variable, "/no/such/etcd");
  vi.stubEnv("CI", "");
  onTestFinished(() => void vi.unstubAllEnvs());
  const refusal: unknown = await bench("raft", "--tiny").catch((error: unknown) => error);
  expect(refusal).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/SKIPPED .*etcd.*\nThere is nothing to measure: raft/),
  });
});

function isComplete({ min, median, max }: Spread): boolean {
  return 0 < min && min <= median && median <= max && max < Infinity;
}

test("an unknown suite is refused", async () => {
  await expect(bench("no-such-suite")).rejects.toMatchObject({ code: 2 });
});

const ten = { full: 10, small: 10, tiny: 10 };

test("contestants take turns in rotating order after the warm-up rounds", async () => {
  const turns: string[] = [];
  const noting = (name: string): Contestant => ({
    name,
    open: () => ({ before: (round) => turns.push(`${name}${round}`), run: () => {} }),
  });
  const subject = noting("a");
  const floor = noting("b");
  await runCase("none", { name: "x", measures: "rate", operations: ten, subject, floor }, "small");
  const warmUp = "a-2 b-2 a-1 b-1";
  expect(turns.join(" ")).toBe(`${warmUp} a0 b0 b1 a1 a2 b2 b3 a3 a4 b4`);
});

test("the ratio compares rates with the floor, and the target applies to it", async () => {
  let clock = 0;
  const now = vi.spyOn(performance, "now").mockImplementation(() => clock);
  onTestFinished(() => now.mockRestore());
  const lasting = (name: string, milliseconds: number): Contestant => ({
    name,
    open: () => ({ run: () => void (clock += milliseconds) }),
  });
  const subject = lasting("slow", 40);
  const floor = lasting("fast", 4);
  const measured: BenchCase = { name: "x", measures: "rate", operations: ten, subject, floor };
  const missed = await runCase("none", { ...measured, bar: { atLeast: 0.2 } }, "tiny");
  expect(missed.isMet).toBe(false);
  expect(missed.rows.map(({ figure, ratio }) => [figure.median, ratio?.median])).toEqual([
    [250, undefined],
    [2_500, 0.1],
  ]);
  const met = await runCase("none", { ...measured, bar: { atMost: 0.2 } }, "tiny");
  expect(met.isMet).toBe(true);
});

test("a failing contestant fails the case, and all contestants are closed", async () => {
  let closed = 0;
  const good: Contestant = { name: "good", open: () => ({ run: () => {}, close: () => closed++ }) };
  const bad: Contestant = {
    name: "bad",
    open: () => ({ run: () => Promise.reject(new Error("broke")), close: () => closed++ }),
  };
  const broken: BenchCase = {
    name: "x",
    measures: "rate",
    operations: ten,
    subject: good,
    floor: bad,
  };
  await expect(runCase("none", broken, "tiny")).rejects.toThrow("broke");
  expect(closed).toBe(2);
});

test("a spread is the median, minimum and maximum", () => {
  expect(spreadOf([5, 1, 3])).toEqual({ median: 3, min: 1, max: 5 });
  expect(spreadOf([4, 1, 2, 3])).toEqual({ median: 2.5, min: 1, max: 4 });
});

test("manifests have 1 KB each and no two are alike", () => {
  const texts = new Set<string>();
  for (let number = 0; number < 3_000; number++) {
    const { bytes, text } = manifest(number);
    expect(bytes.length).toBe(manifestBytes);
    texts.add(text);
  }
  expect(texts.size).toBe(3_000);
});

test("results replace the text between their suite's markers in bench/results.md", () => {
  const document = readFileSync(join(import.meta.dirname, "../results.md"), "utf8");
  const report: BenchReport = {
    schema: "engenho.bench/v1",
    date: "2001-02-03T04:05:06.000Z",
    size: "full",
    command: "npm run bench --",
    machine: currentMachine(),
    suites: suiteNames().map((name) => ({ name, cases: [] })),
  };
  const written = withResults(document, report);
  expect(written.split("2001-02-03").length - 1).toBe(report.suites.length);
  const one = { ...report, suites: report.suites.slice(0, 1) };
  expect(withResults(document, one).split("2001-02-03")).toHaveLength(2);
  expect(withResults(written, report)).toBe(written);
  expect(withResults("# Results\n", one)).toMatch(/^# Results\n\n## \S+\n\n<!-- results of /);
});

const page = readFileSync(join(import.meta.dirname, "../../docs/benchmarks.md"), "utf8");
const tables = readFileSync(join(import.meta.dirname, "../results.md"), "utf8");

test("docs/benchmarks.md has the figures of bench/results.md", () => {
  const unformatted = (text: string): string => text.replaceAll(/([ -])\1+/g, "$1");
  expect(unformatted(page)).toBe(unformatted(withSummary(page, tables)));
});

test("the summary counts and marks missed targets, and refuses results that lack a case", () => {
  const allMet = withSummary(page, tables.replaceAll("MISSED", "met"));
  expect(allMet).toMatch(/^0 of all \d+ targets are missed/m);
  expect(allMet).not.toMatch(/\*\*\d/);
  const allMissed = withSummary(page, tables.replaceAll(/ met(?= +\|)/g, " MISSED"));
  expect(allMissed).toMatch(/^(\d+) of all \1 targets are missed/m);
  expect(allMissed).toMatch(/CPU time to start \| kube-apiserver and etcd \| \*\*\d/);
  expect(() => withSummary(page, tables.replace("start-up, memory", "renamed"))).toThrow(
    'no ratio for "start-up, memory" of face',
  );
});
