/**
 * Coverage of sources that Node loads by itself, as the tests have it do. vitest's own provider
 * looks up V8's offsets in vite's translation of a file, and so would mark the wrong lines.
 */

import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import {
  type ScriptCoverageWithOffset,
  V8CoverageProvider,
} from "@vitest/coverage-v8/dist/provider.js";
import type { TestProject } from "vitest/node";

type CoverageMap = ReturnType<V8CoverageProvider["createCoverageMap"]>;

interface Readers<Counts> {
  readonly onFileRead: (counts: Counts) => void;
  readonly onFinished: (project: TestProject, environment: string) => Promise<void>;
  readonly onDebug: ((...logs: unknown[]) => void) & { enabled: boolean };
}

const measures = ["lines", "branches", "functions"] as const;

/** Also prints a row for each package, and writes that table to `packages.txt`. */
export class NativeCoverage extends V8CoverageProvider {
  override transformFile(
    url: string,
    project: TestProject,
    environment: string,
  ): ReturnType<V8CoverageProvider["transformFile"]> {
    const isTransformedByVite = false;
    return super.transformFile(url, project, environment, isTransformedByVite);
  }

  /** Leaves out the few modules that vite has loaded. Their code starts after a wrapper. */
  override readCoverageFiles<Counts>(readers: Readers<Counts>): Promise<void> {
    return super.readCoverageFiles<Counts & { result: ScriptCoverageWithOffset[] }>({
      ...readers,
      onFileRead(counts) {
        const result = counts.result.filter(({ startOffset }) => startOffset === 0);
        readers.onFileRead({ ...counts, result });
      },
    });
  }

  override async generateReports(all: CoverageMap, allTestsRun?: boolean): Promise<void> {
    await super.generateReports(all, allTestsRun);
    const packages = Map.groupBy(all.files().toSorted(), (file) =>
      relative(this.ctx.config.root, file).replace(/[/\\]src[/\\].*/, ""),
    );
    const rows = [...packages].map(([name, files]) => {
      const summary = this.createCoverageMap().getCoverageSummary();
      for (const file of files) summary.merge(all.fileCoverageFor(file).toSummary());
      const cells = measures.map(
        (measure) => `${summary[measure].pct}% of ${summary[measure].total}`,
      );
      return row(name, cells);
    });
    const table = [row("Coverage", measures), ...rows].join("\n");
    writeFileSync(join(this.options.reportsDirectory, "packages.txt"), `${table}\n`);
    this.ctx.logger.log(table);
  }
}

function row(name: string, cells: readonly string[]): string {
  return name.padEnd(28) + cells.map((cell) => cell.padStart(18)).join("");
}
