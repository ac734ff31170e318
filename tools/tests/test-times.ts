/** Writes the time of each vitest project and of the slowest files, for `.ci/run`. */

import { mkdirSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import type { Reporter, TestModule } from "vitest/node";

const shownFiles = 10;

export class TestTimes implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const projects = Map.groupBy(modules, ({ project }) => project.name);
    const files = Map.groupBy(modules, ({ moduleId }) => relative(process.cwd(), moduleId));
    const lines = [
      "Projects (the sum of their files, of which several run at once):",
      ...slowestFirst(projects),
      "Slowest files:",
      ...slowestFirst(files).slice(0, shownFiles),
    ];
    mkdirSync("reports", { recursive: true });
    writeFileSync("reports/test-times.txt", `${lines.join("\n")}\n`);
  }
}

function slowestFirst(groups: ReadonlyMap<string, readonly TestModule[]>): readonly string[] {
  return [...groups]
    .map(([name, modules]) => ({ name, seconds: secondsOf(modules) }))
    .toSorted((a, b) => b.seconds - a.seconds)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${name}`);
}

/** Many files start their servers while they are collected. */
function secondsOf(modules: readonly TestModule[]): number {
  const times = modules.map((module) => module.diagnostic());
  return times.reduce((sum, one) => sum + one.duration + one.collectDuration, 0) / 1_000;
}
