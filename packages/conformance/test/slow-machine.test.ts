/**
 * Runs the command on a machine that really is slow, because busy processes share its core.
 */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runCommand } from "./support/run-command.ts";

/**
 * Leaves a process about a quarter of one core until the test ends. The kernel enforces that
 * share. Timers in this process could not, because they are late whenever it collects garbage.
 */
function slowDown(child: ChildProcess): void {
  const status = readFileSync("/proc/self/status", "utf8");
  const [, core = ""] = /^Cpus_allowed_list:\s*(\d+)/m.exec(status) ?? [];
  execFileSync("taskset", ["--cpu-list", "--pid", core, `${child.pid}`]);
  // The limit on CPU time ends a loop even if this process is killed.
  const loop = ["--cpu-list", core, "sh", "-c", "ulimit -t 60; while :; do :; done"];
  const busy = Array.from({ length: 3 }, () => spawn("taskset", loop, { stdio: "ignore" }));
  onTestFinished(() => {
    for (const each of [child, ...busy]) each.kill("SIGKILL");
  });
}

test("a timeout on an overloaded machine is inconclusive, in the exit status and in every report", async () => {
  const reports = await mkdtemp(join(tmpdir(), "slow-machine-"));
  onTestFinished(() => rm(reports, { recursive: true }));
  const args = ["test/fixtures/never-answers.ts", "--filter", "CORE-060", "--timeout", "1"];
  const { status, stdout, stderr } = await runCommand([...args, "--report", reports], {}, slowDown);
  expect(stderr).toBe("");
  expect(status).toBe(2);
  const why =
    /timed out after 1 s without progress: get \S+ \S+ has been pending for \S+ s; the machine is slow: it took \S+ m?s for 100 ms of work/;
  expect(stdout).toMatch(/^ +inconclusive CORE-060 MUST /m);
  expect(stdout).toMatch(why);
  expect(stdout).toMatch(/^Inconclusive in what was selected: never-answers\./m);

  const read = (name: string): Promise<string> => readFile(join(reports, name), "utf8");
  expect(await read("conformance.md")).toMatch(/^- \*\*inconclusive\*\* `CORE-060` MUST: /m);
  expect(await read("conformance.xml")).toMatch(/<skipped message="inconclusive: timed out after/);
  expect(await read("conformance.html")).toMatch(/<td class="inconclusive">inconclusive /);
  expect(JSON.parse(await read("conformance.json"))).toMatchObject({
    subjects: [
      {
        profiles: { core: { result: "partial", skipped: 1, notJudged: 1 } },
        requirements: [{ status: "skipped", notJudged: true, message: expect.stringMatching(why) }],
      },
    ],
  });
});
