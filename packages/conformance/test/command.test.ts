import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { fileURLToPath } from "node:url";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, onTestFinished } from "vitest";
import manifest from "../package.json" with { type: "json" };
import { requirements } from "../src/requirements/index.ts";
import { type CommandRun, runCommand, runHere } from "./support/run-command.ts";

const firstId = requirements[0]?.id ?? "";

function expectRefusal({ status, stderr }: CommandRun, message: string | RegExp): void {
  expect(stderr).toMatch(message);
  expect(stderr).toMatch(/^conformance: [^\n]*\n$/);
  expect(status).toBe(2);
}

describe("exit status 2: the suite cannot run", () => {
  test.each([
    [
      "a missing file",
      ["test/fixtures/missing.ts"],
      "test/fixtures/missing.ts: there is no such file",
    ],
    ["a package's directory", ["."], ". is a package: name its subject module"],
    [
      "a backend that ends the process",
      ["test/fixtures/exits.ts"],
      /the subject called process\.exit\(\)/,
    ],
    [
      "a module that never finishes loading",
      ["test/fixtures/never-loads.ts"],
      /never finished: a promise was left pending/,
    ],
    [
      "a report directory that cannot be created",
      ["subjects/in-memory.ts", "--report", "/proc/nowhere/reports"],
      /the report cannot be written: /,
    ],
    ["a module without a default export", ["test/fixtures/no-default.ts"], "has no default export"],
    ["a plugin's module", ["test/fixtures/file-plugin.ts"], "--backend SCHEME=MODULE"],
    [
      "a default export that is not a subject",
      ["test/fixtures/no-open.ts"],
      "the subject has no open()",
    ],
    [
      "a subject with an unknown hook",
      ["test/fixtures/misspelt.ts"],
      'unknown subject member "reOpen"; use one of name, open, reopen, openExisting, openPrevious, crash, cutPower, kill, fail, endpoint, disconnect, restart, compact, cleanup, outside, steps, damage, module, manifest, samples, maxHandles, knownFailures',
    ],
    [
      "a module that throws",
      ["test/fixtures/throws.ts"],
      "cannot be imported: broken on import (--verbose shows where)",
    ],
    [
      "a subject that does not open",
      ["test/fixtures/open-rejects.ts"],
      "open-rejects: open() failed: no disk",
    ],
    [
      "a filter that leaves nothing",
      ["test/fixtures/falls-short.ts", "--filter", "no such requirement"],
      "no requirement",
    ],
    [
      "the same subject twice",
      Array(2).fill("test/fixtures/falls-short.ts"),
      /two subjects have the same name, "falls-short" \((\S+falls-short\.ts) and \1\): give one of them another name/,
    ],
    ["JSON for a subject", ["package.json"], "package.json: is JSON, not a subject module"],
    ["a mistyped subcommand", ["lst"], "lst: there is no such file; did you mean `list`?"],
  ])("%s, in one line", async (_, args, message) => {
    expectRefusal(await runCommand(args), message);
  });

  test.each([
    [
      "an unknown format without --report",
      ["x.ts", "--format", "pdf"],
      "--format pdf is not one of html, markdown, junit, json, badge",
    ],
    ["zero workers", ["x.ts", "--workers", "0"], "--workers 0 must be auto or a number"],
    ["invalid steps", ["x.ts", "--scenario", "x"], "--scenario x is invalid"],
    ["invalid steps under the old name", ["x.ts", "--life", "x"], "--life x is invalid"],
    ["no subject", [], "no subject given"],
    ["an unknown option", ["--nope"], "Unknown option '--nope'"],
    [
      "an unknown profile",
      ["x.ts", "--profile", "nope"],
      "--profile nope is not one of core, watch, snapshot",
    ],
    [
      "an unknown format",
      ["x.ts", "--report", "reports", "--format", "pdf"],
      "--format pdf is not one of html, markdown, junit, json, badge",
    ],
    ["a format without --report", ["x.ts", "--format", "html"], "--format needs --report DIR"],
    ["a seed that is not an integer", ["x.ts", "--seed", "1.5"], "--seed 1.5 is not an integer"],
    [
      "a timeout that is not a number",
      ["x.ts", "--timeout", "soon"],
      "--timeout soon is not a valid number of seconds",
    ],
  ])("%s, in one line", async (_, args, message) => {
    expectRefusal(await runHere(args), message);
  });

  test("--verbose adds the stack", async () => {
    const { stderr } = await runCommand(["test/fixtures/throws.ts", "--verbose"]);
    expect(stderr).toContain("and more below");
    expect(stderr).toMatch(/throws\.ts:1:/);
  });
});

describe("exit status 1: not conformant", () => {
  test("each failure is one line with how to repeat it, and the table counts it", async () => {
    const args = [
      "test/fixtures/falls-short.ts",
      "--profile",
      "core",
      "--seed",
      "7",
      "--timeout",
      "2",
    ];
    const { status, stdout, stderr } = await runCommand(args);
    expect(stderr).toBe("");
    expect(status).toBe(1);
    expect(stdout).toMatch(
      /^ +node \S+ src\/cli\/bin\.ts test\/fixtures\/falls-short\.ts --timeout 2 --filter \S+ --seed 7$/m,
    );
    expect(stdout).toMatch(/^ +why, and where to look: node \S+ src\/cli\/bin\.ts explain CORE-/m);
    expect(stdout).toMatch(/^falls-short +core +not-conformant +\d+ +[1-9]\d* +\d+ +\d+$/m);
    expect(stdout.trimEnd().split("\n").at(-1)).toBe(
      "Not conformant in what was selected: falls-short.",
    );
  });

  test("an uncaught error is a failure, not a crash", async () => {
    const { status, stdout } = await runCommand([
      "test/fixtures/drops-errors.ts",
      "--filter",
      firstId,
    ]);
    expect(stdout).toContain("uncaught error: dropped by open");
    expect(status).toBe(1);
  });
});

describe("exit status 0: conformant", () => {
  test("the in-memory backend, with a table and a verdict", async () => {
    const { status, stdout, stderr } = await runCommand([
      "subjects/in-memory.ts",
      "--filter",
      "/^CORE-(00|10)/",
    ]);
    expect(stderr).toBe("");
    expect(stdout).toMatch(/^subject +profile +result +passed +failed +skipped +not applicable$/m);
    expect(stdout).toMatch(/^in-memory +core +conformant +\d+ +0 +0 +\d+$/m);
    // The verdict of a whole run is that of `npm start`, in tests/packaging/readme.test.ts.
    expect(stdout.trimEnd().split("\n").at(-1)).toBe("Conformant in what was selected: in-memory.");
    expect(status).toBe(0);
  });

  test("there is no colour and no cursor movement in a pipe", async () => {
    const { stdout } = await runCommand(["subjects/in-memory.ts", "--filter", firstId]);
    expect(stdout).not.toContain("\u001b");
    expect(stdout).not.toContain("\r");
  });
});

describe("--report", () => {
  let directory = "";
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), "command-test-"));
  });
  afterEach(() => rm(directory, { recursive: true, force: true }));

  test("writes every format and nothing else, and says where the page is", async () => {
    const reports = join(directory, "new", "reports");
    const subject = fileURLToPath(new URL("../subjects/in-memory.ts", import.meta.url));
    const args = [subject, "--filter", firstId, "--seed", "7", "--report", reports];
    const { stdout } = await runCommand(args);
    expect(stdout.trimEnd().endsWith(`Report: ${join(reports, "conformance.html")}`)).toBe(true);
    expect((await readdir(reports)).toSorted()).toEqual([
      "badge.json",
      "badge.svg",
      "conformance.html",
      "conformance.json",
      "conformance.md",
      "conformance.xml",
    ]);
    const json = await readFile(join(reports, "conformance.json"), "utf8");
    expect(JSON.parse(json)).toMatchObject({
      schema: "engenho.conformance/v1",
      kit: { version: manifest.version },
      seed: 7,
      command: expect.stringMatching(
        process.env["BUILT"] === "true" ? /^npx conformance$/ : /src\/cli\/bin\.ts$/,
      ),
      selection: { profiles: null, filter: firstId },
      requirements: [{ id: firstId }],
      subjects: [
        {
          name: "in-memory",
          module: "subjects/in-memory.ts",
          requirements: [{ id: firstId, status: "passed" }],
        },
      ],
    });
  });

  test("--format narrows it", async () => {
    const args = ["subjects/in-memory.ts", "--filter", firstId, "--report", directory];
    const { stdout } = await runCommand([...args, "--format", "json", "--format", "junit"]);
    expect((await readdir(directory)).toSorted()).toEqual(["conformance.json", "conformance.xml"]);
    expect(stdout.trimEnd().endsWith(`Report: ${join(directory, "conformance.xml")}`)).toBe(true);
  });

  test("that cannot be written is status 2, before anything runs", async () => {
    const args = ["subjects/in-memory.ts", "--filter", firstId, "--report", "package.json"];
    const { status, stdout, stderr } = await runCommand(args);
    expect(stdout).toBe("");
    expect(stderr).toMatch(/^conformance: cannot run: the report cannot be written: [^\n]*\n$/);
    expect(status).toBe(2);
  });

  test("leaves no directory of a store behind", async () => {
    await runCommand(["subjects/in-memory.ts", "--filter", firstId], { TMPDIR: directory });
    // tsx keeps its cache there, under a name of its own.
    const left = (await readdir(directory)).filter((name) => name.startsWith("conformance-"));
    expect(left).toEqual([]);
  });
});

test("a subject that blocks the event loop is killed, with a message", async () => {
  // A killed process cannot remove its directories.
  const directory = await mkdtemp(join(tmpdir(), "command-test-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const args = ["test/fixtures/blocks.ts", "--timeout", "0.2"];
  const { status, stderr } = await runCommand(args, { TMPDIR: directory });
  expect(stderr).toMatch(
    /^conformance: the subject blocked the event loop for 2 s: [^\n]*; the last call was open\n$/,
  );
  expect(status).not.toBe(0);
});

test.each([
  ["a full disk", "> /dev/full", 2],
  ["a closed pipe", "| head -1", 1],
])("output to %s does not make a subject conformant", (_, redirection, status) => {
  const script = `"${process.execPath}" --conditions=@engenho/source src/cli/bin.ts test/fixtures/falls-short.ts --filter CORE-00 ${redirection}; exit \${PIPESTATUS[0]}`;
  const directory = fileURLToPath(new URL("..", import.meta.url));
  expect(spawnSync("bash", ["-c", script], { cwd: directory }).status).toBe(status);
});

describe("options that need no subject", () => {
  test("--list prints every requirement, aligned", async () => {
    const { status, stdout } = await runHere(["--list"]);
    expect(status).toBe(0);
    const lines = stdout.trimEnd().split("\n");
    expect(lines.map((line) => line.split(" ")[0])).toEqual(requirements.map(({ id }) => id));
    const levels = lines.map((line) => line.search(/MUST|SHOULD/));
    expect(new Set(levels).size).toBe(1);
  });

  test("--list --profile --filter narrows it", async () => {
    const { stdout } = await runHere(["--list", "--profile", "core", "--filter", `/^${firstId}$/`]);
    expect(stdout.split("\n")).toHaveLength(2);
    expect(stdout.startsWith(firstId)).toBe(true);
  });

  test("--version and --help", async () => {
    expect(await runHere(["--version"])).toEqual({
      status: 0,
      stdout: `${manifest.version}\n`,
      stderr: "",
    });
    const help = await runHere(["--help"]);
    for (const option of [
      "profile",
      "filter",
      "seed",
      "timeout",
      "report",
      "format",
      "list",
      "verbose",
    ]) {
      expect(help.stdout).toContain(`--${option}`);
    }
    expect(help.status).toBe(0);
  });
});
