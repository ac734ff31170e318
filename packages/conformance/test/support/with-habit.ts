/** Runs the command on the plugin or the subject of ../fixtures/habits.ts. */

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { Report, SubjectReport } from "../../src/verdict/report.ts";
import { runCommand } from "./run-command.ts";

const habitsModule = "test/fixtures/habits.ts";

/** The variables that give the fixture a habit, and a directory that lasts for this test. */
export function habitEnvironment(habit: string): Record<string, string> & { HABIT_ROOT: string } {
  const root = mkdtempSync(join(tmpdir(), "habits-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return { HABIT: habit, HABIT_ROOT: root, XDG_CACHE_HOME: root };
}

export async function commandWithHabit(
  habit: string,
  target: "module" | "address",
  args: readonly string[],
): Promise<{ readonly status: number | null; readonly report: SubjectReport }> {
  const environment = habitEnvironment(habit);
  const root = environment.HABIT_ROOT;
  const subject =
    target === "module" ? [habitsModule] : [`log:${root}/shop`, "--backend", `log=${habitsModule}`];
  const reporting = ["--report", root, "--format", "json"];
  const { status, stderr } = await runCommand(
    [...subject, "--quick", ...reporting, ...args],
    environment,
  );
  if (stderr.includes("cannot run")) throw new Error(stderr);
  const { subjects } = JSON.parse(readFileSync(join(root, "conformance.json"), "utf8")) as Report;
  return { status, report: subjects[0] as SubjectReport };
}
