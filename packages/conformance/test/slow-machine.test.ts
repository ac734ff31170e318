/**
 * Runs the command on a machine that really is slow, by suspending its process most of the time.
 */

import type { ChildProcess } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runCommand } from "./support/run-command.ts";

/** Lets a process run for 40 ms of each 200 ms, from its first line on, until it ends. */
function slowDown(child: ChildProcess): void {
  child.stdout?.once("data", () => {
    let isStopped = false;
    const turn = (): void => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      isStopped = child.kill(isStopped ? "SIGCONT" : "SIGSTOP") && !isStopped;
      setTimeout(turn, isStopped ? 160 : 40);
    };
    turn();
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
