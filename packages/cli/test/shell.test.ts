/** Shell integration: completion, progress, and the suite's exit codes. */

import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { engenhoBin } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { withProgress } from "../src/terminal/progress.ts";
import { engenho, fileWith } from "./support.ts";

test.each([
  ["d", "delete diff doctor"],
  ["get --s", "--selector --store"],
  ["get pods -o y", "yaml"],
  ["get --b", "--backend"],
  ["test --fi", "--filter"],
  ["watch dep", "deployments"],
  ["delete -f dep", ""],
])("bash completes %s", async (typed, offered) => {
  const { stdout } = await engenho("completion", "bash");
  const tab = `COMP_WORDS=(engenho ${typed}); COMP_CWORD=${typed.split(" ").length}; _engenho`;
  const script = `${stdout}\n${tab}; printf %s "\${COMPREPLY[*]}"`;
  expect(execFileSync("bash", ["-c", script], { encoding: "utf8" })).toBe(offered);
});

test.each([
  ["nothing for quick work", true, 900, []],
  [
    "a line that is erased on a terminal",
    true,
    2_000,
    ["work: half (1 s)", "work: half (2 s)", ""],
  ],
  ["few lines in a log", false, 25_000, ["work: half (10 s)", "work: half (20 s)"]],
])("progress is %s", async (_, isTerminal, ms, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  const terminal = { print() {}, log, environment: {}, untilInterrupted: async () => {} };
  await withProgress(
    isTerminal ? { ...terminal, status: log } : terminal,
    "work",
    async (report) => {
      report("half");
      vi.advanceTimersByTime(ms);
    },
  );
  vi.advanceTimersByTime(60_000);
  expect(lines).toEqual(expected);
});

test.each([
  ["a correct backend", "{}", 0],
  ["one that deletes nothing", "{ delete: async () => {} }", 3],
])("engenho test exits with the right code for %s", async (_, changes, expected) => {
  const sdk = new URL("../../sdk/src/index.ts", import.meta.url);
  const subject = await fileWith(
    "subject.mjs",
    `import { createInMemoryBackend } from ${JSON.stringify(sdk)};
    export default { name: "mine", open: async () => Object.assign(await createInMemoryBackend(), ${changes}) };`,
  );
  const args = [engenhoBin, "test", subject, "--filter", "CORE-051"];
  const { status, output } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(status, output.join("")).toBe(expected);
});

test.for([
  { args: ["memory:", "--no-such-option"], expected: 2 },
  { args: ["memory:", "--seed", "many"], expected: 2 },
  { args: ["list", "--no-such-option"], expected: 2 },
  { args: ["./missing.ts"], expected: 1 },
  { args: ["--", "./missing.ts"], expected: 1 },
])("engenho test $args exits with $expected", ({ args, expected }) => {
  const command = [engenhoBin, "test", ...args];
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: "utf8" });
  expect(status, stderr).toBe(expected);
});

test("engenho test removes no file if it refuses a cluster file", async () => {
  const report = await fileWith("conformance.xml", "<testsuites/>");
  const args = ["test", await fileWith("cluster.yaml", "faces: ["), "--report", dirname(report)];
  const { status } = spawnSync(process.execPath, [engenhoBin, ...args]);
  expect(status).not.toBe(0);
  expect(existsSync(report)).toBe(true);
});
