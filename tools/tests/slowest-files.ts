/** A vitest reporter that prints the ten slowest files. */

import { relative } from "node:path";
import type { Reporter, TestModule } from "vitest/node";

const shown = 10;

/** Prints after the other reporters. */
export class SlowestFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const lines = slowest(
      modules.map((module) => ({
        file: relative(process.cwd(), module.moduleId),
        milliseconds: module.diagnostic().duration + module.diagnostic().collectDuration,
      })),
    );
    if (lines.length > 1) console.log(["", "Slowest files:", ...lines].join("\n"));
  }
}

/** A line for each of the ten that took longest, the slowest first. */
function slowest(
  files: readonly { readonly file: string; readonly milliseconds: number }[],
): readonly string[] {
  return files
    .toSorted((a, b) => b.milliseconds - a.milliseconds)
    .slice(0, shown)
    .map(({ file, milliseconds }) => `${(milliseconds / 1_000).toFixed(1).padStart(7)} s  ${file}`);
}
