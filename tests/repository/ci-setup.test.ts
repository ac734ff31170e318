/** What `npm test` and `.ci/run` start. */

import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { tasks } from "../../tools/run/tasks.ts";
import { runCommand } from "../run-command.ts";

const repository = join(import.meta.dirname, "../..");

/** Runs `.ci/run` with shell scripts in place of these commands. */
function runCi(scripts: Record<string, string>) {
  const place = mkdtempSync(join(tmpdir(), "engenho-ci-"));
  onTestFinished(() => rmSync(place, { recursive: true }));
  cpSync(join(repository, ".ci"), join(place, ".ci"), { recursive: true });
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(place, name), `#!/bin/sh\necho ${name} "$@"\n${script}\n`, { mode: 0o755 });
  const PATH = [place, process.env["PATH"]].join(delimiter);
  return runCommand("bash", [".ci/run"], place, { PATH, HOME: place });
}

test(".ci/run stops if apt fails", async () => {
  const result = await runCi({ dpkg: "exit 100", "apt-get": "exit 100", npm: "exit 100" });
  expect(result).toEqual({ code: 100, output: "apt-get update\n" });
});

test(".ci/run asks for all tests", async () => {
  const { output } = await runCi({ dpkg: "", "apt-get": "", npm: "" });
  expect(output).toContain("npm test -- --all\n");
});

function writeReport(...statuses: string[]): string {
  const assertionResults = statuses.map((status) => ({
    status,
    fullName: "t",
    failureMessages: [],
  }));
  const report = { testResults: [{ name: "a.test.ts", assertionResults }] };
  return `echo '${JSON.stringify(report)}' >reports/vitest.json`;
}

test.for([
  [writeReport("passed", "passed"), 0, /\n2 passed, 0 failed, 0 skipped\n$/],
  [writeReport("passed", "skipped"), 1, /\n1 passed, 0 failed, 1 skipped\n$/],
  [
    `${writeReport("passed", "failed", "failed")}; exit 1`,
    1,
    /failed: a.test.ts: t\n.*\n1 passed, 2 failed, 0 skipped\n$/s,
  ],
  [`${writeReport("passed")}; exit 1`, 1, /\n1 passed, 1 failed, 0 skipped\n$/],
  ["exit 1", 1, /\n0 passed, 1 failed, 0 skipped\n$/],
] as const)(".ci/run ends with the counts (%#)", async ([npm, code, ending]) => {
  const result = await runCi({ dpkg: "", "apt-get": "", npm });
  expect(result).toEqual({ code, output: expect.stringMatching(ending) });
});

const stepsOf = (...args: string[]) => tasks["test"]?.(args).flat() ?? [];

test("`npm test` runs the quick tests, and hides CI from them", () => {
  const steps = stepsOf();
  expect(steps.at(-1)?.environment).toMatchObject({ QUICK: "true" });
  for (const { environment } of steps) expect(environment).toHaveProperty("CI", undefined);
});

test.for([
  { args: [], first: "types", last: "run" },
  { args: ["--shard=1/4"], first: "build", last: "--shard=1/4" },
])("`npm test -- --all` with $args demands every server", ({ args, first, last }) => {
  const steps = stepsOf("--all", ...args);
  const tests = steps.find(({ name }) => name === "tests");
  expect([steps[0]?.name, tests?.command.at(-1)]).toEqual([first, last]);
  expect(tests?.environment).toEqual({ BUILT: "true", CI: "true" });
  expect(steps.find(({ name }) => name === "servers")?.environment).toEqual({ CI: "true" });
});

test("each patch of Node has the test that the manual names", () => {
  const page = readFileSync(join(repository, "docs/architecture.md"), "utf8");
  const documented = page.match(/(?<=`)[\w-]+\.test\.ts/g);
  const files = globSync("{packages,examples}/*/test/*.test.ts", { cwd: repository });
  const existing = new Set(files.map((file) => basename(file)));
  expect(documented?.filter((name) => !existing.has(name))).toEqual([]);
});
