/** What `npm test` and `.ci/run` start. */

import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { tasks } from "../../tools/run/tasks.mjs";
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
  return runCommand("bash", [".ci/run"], place, { PATH });
}

test(".ci/run stops if apt fails", async () => {
  const result = await runCi({ dpkg: "exit 100", "apt-get": "exit 100", npm: "exit 100" });
  expect(result).toEqual({ code: 100, output: "apt-get update\n" });
});

test(".ci/run asks for all tests", async () => {
  const { output } = await runCi({ dpkg: "", "apt-get": "", npm: "" });
  expect(output).toContain("npm test -- --all\n");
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
  expect([steps[0]?.name, steps.at(-1)?.command.at(-1)]).toEqual([first, last]);
  expect(steps.at(-1)?.environment).toEqual({ BUILT: "true", CI: "true" });
  expect(steps.find(({ name }) => name === "servers")?.environment).toEqual({ CI: "true" });
});
