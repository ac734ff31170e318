/** However a run ends, every output has the verdict of its exit status, and the reason. */

import type { ChildProcess } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { parse, type TestSuites } from "junit2json";
import { micromark } from "micromark";
import { afterEach, beforeEach, expect, test } from "vitest";
import { isConformant, type Report, writeReports } from "../src/index.ts";
import { filesOf } from "../src/report/report-files.ts";
import { runCommand } from "./support/run-command.ts";
import { sampleReport } from "./support/sample-report.ts";

interface Run {
  /** What the second of two subjects does. The first is correct. */
  readonly does?: string;
  /** Replaces both subjects. */
  readonly subjects?: string;
  readonly args?: string;
  readonly environment?: Record<string, string>;
  readonly onStart?: (child: ChildProcess) => void;
}

interface Ending extends Run {
  readonly status: number;
  readonly result: NonNullable<Report["result"]>;
  /** What every output but the badge has to say. */
  readonly reason?: string;
  /** Set if no check can have passed. */
  readonly isEarly?: true;
}

/** Sends the signal once the subject hangs. */
const send = (signal: NodeJS.Signals) => (child: ChildProcess) =>
  void child.stderr?.once("data", () => child.kill(signal));

const locked = "the table is locked";
const broken = { status: 2, result: "error" } as const;
const unstarted = { ...broken, isEarly: true } as const;
const stopped = (signal: NodeJS.Signals, status: number) =>
  ({
    does: "hangs",
    onStart: send(signal),
    status,
    result: "interrupted",
    reason: signal,
  }) as const;

const endings: Record<string, Ending> = {
  "a pass": { status: 0, result: "conformant" },
  "a pass in another working directory": {
    does: "changes-directory",
    status: 0,
    result: "conformant",
  },
  "a pass with a closed stderr": {
    does: "logs",
    onStart: (child) => child.stderr?.destroy(),
    status: 0,
    result: "conformant",
  },
  "a failure": { does: "fails", status: 1, result: "failed", reason: locked },
  "a failure before the subject's listener exits with 0": {
    does: "fails",
    environment: { LISTENER: "exits" },
    status: 1,
    result: "failed",
  },
  "a failure before the subject's listener throws": {
    does: "fails",
    environment: { LISTENER: "throws" },
    status: 1,
    result: "failed",
  },
  "--bail": { does: "fails", args: "--bail", status: 1, result: "failed", reason: locked },
  "an accepted failure": {
    does: "fails",
    args: "--known-flaky CORE-080",
    status: 0,
    result: "known-failures",
    reason: "accepted as flaky",
  },
  "a known failure that is not accepted": {
    does: "fails",
    environment: { KNOWN: "1" },
    status: 1,
    result: "known-failures",
    reason: "fixed in 2.0",
  },
  "a known failure that passes": {
    environment: { KNOWN: "1" },
    status: 1,
    result: "failed",
    reason: "passes although listed",
  },
  "an error outside any check": {
    does: "open-uncaught",
    status: 1,
    result: "failed",
    reason: "the pool broke",
  },
  "a missing hook": {
    does: "lacks-hook",
    args: "--filter CORE-002,DUR-012",
    status: 1,
    result: "incomplete",
    reason: "the subject has no",
  },
  "a hook that an address lacks": {
    subjects: "files://localhost$ROOT/shop --backend files=./test/fixtures/file-plugin.ts",
    args: "--filter CORE-002,DUR-012",
    status: 0,
    result: "needs-subject-file",
    reason: "the subject has no",
  },
  "an inconclusive check": {
    does: "overloaded",
    status: 2,
    result: "inconclusive",
    reason: "the machine was busy",
  },
  "checks that find that they do not apply": {
    subjects: "test/fixtures/ends.ts",
    does: "lacks-kinds",
    args: "--filter CORE-077",
    status: 2,
    result: "nothing-applies",
    isEarly: true,
  },
  "an empty selection": {
    ...unstarted,
    args: "--filter no-such-title",
    reason: "no requirement is selected",
  },
  "--failed without failures": {
    ...unstarted,
    args: "--failed",
    reason: "no failures are recorded",
  },
  "a missing subject": { ...unstarted, args: "./missing", reason: "no such file" },
  "an import that throws": { ...unstarted, does: "import-throws", reason: "no such client" },
  "an import that stays pending": { ...unstarted, does: "import-pending", reason: "left pending" },
  "an uncaught error during the import": {
    ...unstarted,
    does: "import-uncaught",
    reason: "the pool broke",
  },
  "a store that does not open": { ...unstarted, does: "open-throws", reason: "the server is down" },
  "process.exit(0)": { ...broken, does: "exits", reason: "called process.exit()" },
  "a killed worker": {
    ...broken,
    does: "killed",
    args: "--workers 2",
    reason: "SIGKILL during the run; a likely cause is lack of memory: run again with --workers 1",
  },
  SIGHUP: stopped("SIGHUP", 129),
  SIGINT: stopped("SIGINT", 130),
  SIGTERM: stopped("SIGTERM", 143),
  "SIGTERM with a listener that exits": {
    ...stopped("SIGTERM", 143),
    environment: { LISTENER: "exits" },
  },
  "SIGTERM with workers": { ...stopped("SIGTERM", 143), args: "--workers 2" },
  "SIGTERM during the import": { ...stopped("SIGTERM", 143), does: "import-hangs", isEarly: true },
};

const words: Record<Ending["result"], string> = {
  conformant: "Conformant",
  "needs-subject-file": "except for checks that need more hooks",
  failed: "Not conformant",
  incomplete: "Not conformant",
  "known-failures": "Partial",
  inconclusive: "Inconclusive",
  "nothing-applies": "No selected requirement applies",
  interrupted: "Interrupted",
  error: "Could not finish",
};

let root: string;
let directory: string;

const read = (name: string) => readFileSync(join(directory, name), "utf8");

// Every run meets an earlier, passing report and a file of the user.
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), "endings-"));
  directory = join(root, "reports");
  await writeReports(
    sampleReport(["earlier-run"], 3, () => "passed"),
    directory,
  );
  writeFileSync(join(directory, "notes.md"), "mine");
});

afterEach(() => rmSync(root, { recursive: true }));

function run({
  does = "",
  args,
  environment,
  onStart,
  subjects = "subjects/in-memory.ts test/fixtures/ends.ts",
}: Run) {
  const own = args?.split(" ") ?? [];
  const usual = [
    ["--filter", "CORE-002,CORE-080"],
    ["--report", relative(join(import.meta.dirname, ".."), directory)],
  ].filter(([option = ""]) => !own.includes(option));
  return runCommand(
    [...subjects.replace("$ROOT", root).split(" "), "--quick", ...usual.flat(), ...own],
    { ENDING: does, XDG_CACHE_HOME: root, TMPDIR: root, ...environment },
    onStart,
  );
}

test.for(Object.entries(endings))("every output shows %s", async ([, ending]) => {
  const { status, result, reason = "", isEarly = false } = ending;
  const ran = await run(ending);
  expect(ran.status, ran.stdout + ran.stderr).toBe(status);
  expect(ran.stdout + ran.stderr).toContain(reason);
  expect(/^conformance: .*\n$/.test(ran.stderr), ran.stderr).toBe(result === "error");
  expect(ran.stdout.includes(words[result])).toBe(result !== "error" || !isEarly);
  expect(readdirSync(directory).toSorted()).toEqual([...filesOf(), "notes.md"].toSorted());
  expect(read("notes.md")).toBe("mine");

  const json = JSON.parse(read("conformance.json")) as Report;
  expect(json).toMatchObject({ result, exitStatus: status });
  expect(read("conformance.json")).toContain(reason);
  expect(json.subjects[0]?.requirements.some((each) => each.status === "passed")).toBe(!isEarly);
  expect(isConformant(json)).toBe(result === "conformant" || result === "nothing-applies");

  const junit = (await parse(read("conformance.xml"))) as TestSuites;
  const cases = junit.testsuite?.flatMap(({ testcase = [] }) => testcase) ?? [];
  const red = cases.flatMap(({ failure = [], error = [] }) => [...failure, ...error]);
  expect(red.length > 0).toBe(status !== 0);
  expect(Number(junit.failures) + Number(junit.errors)).toBe(red.length);
  expect(junit).not.toHaveProperty("skipped");
  // GitLab shows only an element's text.
  expect(red.some(({ inner }) => inner?.includes(reason))).toBe(status !== 0);

  const markdown = micromark(read("conformance.md"), { allowDangerousHtml: true });
  expect(/<strong>(.*?)<\/strong>/.exec(markdown)?.[1]).toContain(words[result]);
  expect(markdown).toContain(reason);

  // The reason must not hide in a closed row of the table.
  const [page = ""] = read("conformance.html").split('<h2 id="overview">');
  const [, style, verdict] = /class="verdict"><strong class="(.*?)">(.*?)</.exec(page) ?? [];
  expect(verdict).toContain(words[result]);
  expect(style === "passed").toBe(status === 0 && result !== "known-failures");
  expect(style === "failed").toBe(status === 1 || result === "error");
  expect(page).toContain(reason);

  // A part of the suite never gets a green badge.
  const badge = JSON.parse(read("badge.json"));
  expect(badge.color).toBe(style === "failed" ? "red" : "yellow");
  expect(/^conformant|^(\d+) of \1 /.test(badge.message)).toBe(result === "conformant");
  expect(read("badge.svg")).toContain(badge.message);
});

test("after a signal, the report is written before the stores are removed", async () => {
  const signals: NodeJS.Signals[] = ["SIGTERM", "SIGKILL"];
  const { status } = await run({
    does: "cleanup-hangs",
    args: "--filter CORE-080 --concurrency 1",
    onStart: (child) => void child.stderr?.on("data", () => child.kill(signals.shift())),
  });
  expect(status).toBeNull();
  expect(JSON.parse(read("conformance.json"))).toMatchObject({ exitStatus: 143 });
});

test("a killed command leaves no earlier report", async () => {
  expect((await run({ does: "killed" })).status).not.toBe(0);
  expect(readdirSync(directory)).toEqual(["notes.md"]);
});

test.for(["--formats json", "--known-failure CORE-999"])(
  "the refused option %s changes no file",
  async (args) => {
    const before = filesOf().map(read);
    expect((await run({ args })).status).toBe(2);
    expect(filesOf().map(read)).toEqual(before);
  },
);

test.for(["--list", "--format junit"])("%s leaves the other files alone", async (args) => {
  expect((await run({ args })).status).toBe(0);
  expect(read("conformance.md")).toContain("earlier-run");
});

test("a report that cannot be written is refused before the subject is loaded", async () => {
  rmSync(join(directory, "conformance.md"));
  mkdirSync(join(directory, "conformance.md"));
  // Not even root can create a file in /proc.
  for (const path of [directory, ...(process.platform === "linux" ? ["/proc"] : [])]) {
    const { status, stderr } = await run({ does: "import-throws", args: `--report ${path}` });
    expect(status).toBe(2);
    expect(stderr).toMatch(/^conformance: cannot run: the report cannot be written: .*\n$/);
  }
  expect(readdirSync(directory).toSorted()).toEqual(["conformance.md", "notes.md"]);
});

test("if one file cannot be written at the end, none says that the run passed", async () => {
  const { status, stdout } = await run({
    does: "blocks-file",
    environment: { FILE: join(directory, "badge.json") },
  });
  expect(status).toBe(2);
  expect(stdout).toContain(words.error);
  expect(readdirSync(directory).toSorted()).toEqual(["badge.json", "notes.md"]);
});
