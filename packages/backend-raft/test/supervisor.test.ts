/** Supervised programs exit on request and with this process. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { startSupervised } from "../src/member/supervisor.ts";
import { expectGone, makeDirectory } from "./member-support.ts";

/** The parent and the children of a process. */
function familyOf(pid: number): { readonly parent: number; readonly children: readonly number[] } {
  const [, rest = ""] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ");
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim();
  return {
    parent: Number(rest.split(" ")[1]),
    children: children === "" ? [] : children.split(" ").map(Number),
  };
}

test("a program is killed even if the subshell that reads stop requests is gone", async () => {
  const logFile = join(makeDirectory(), "log");
  const kept = await startSupervised(["/bin/sleep", "1000"], { environment: process.env, logFile });
  onTestFinished(() => kept.stop());
  const { pid = 0 } = kept;
  const supervisor = familyOf(pid).parent;
  const readers = (): readonly number[] =>
    familyOf(supervisor).children.filter((each) => each !== pid);
  await expect.poll(readers).toHaveLength(1);
  for (const reader of readers()) process.kill(reader, "SIGKILL");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const stopped = kept.stop();
  vi.advanceTimersByTime(5_000);
  vi.useRealTimers();
  await stopped;
  expect(await kept.ended).toBe("SIGKILL");
  await expectGone(pid);
});
