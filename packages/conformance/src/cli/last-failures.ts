/** Remembers each subject's failures between runs, for `--failed`. */

import { readFileSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { cachePathOf, type Label } from "../run/cache-path.ts";
import { type RecordedSize, sizeOptions } from "../run/recorded-size.ts";
import type { Report } from "../verdict/report.ts";
import { replaceFile } from "../report/write-reports.ts";
import { makeDirectory } from "../stores/make-directory.ts";

/** The failed or inconclusive requirements of one subject, and the settings that found them. */
export interface LastFailures extends RecordedSize {
  readonly ids: readonly string[];
  readonly seed: number;
  readonly full: boolean;
}

/** Returns undefined if nothing is recorded, or the record cannot be read. */
export function readLastFailures(target: Label): LastFailures | undefined {
  try {
    const record = JSON.parse(readFileSync(fileOf(target), "utf8")) as LastFailures;
    return Array.isArray(record.ids) && Number.isSafeInteger(record.seed) ? record : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Adds this run's failures to the record and removes what passed. Requirements that did not run
 * stay recorded, so repeating one failure does not forget the others.
 */
export async function recordFailures(report: Report): Promise<void> {
  // A replayed scenario is only a part of its requirement.
  if (report.settings?.scenario !== undefined) return;
  for (const subject of report.subjects) {
    const earlier = readLastFailures(subject);
    const failed = subject.requirements.filter((r) => r.status === "failed" || r.notJudged);
    const unfinished = subject.requirements.filter(({ notRun }) => notRun);
    const wasChecked = (id: string): boolean =>
      report.requirements.some((each) => each.id === id) && !unfinished.some((r) => r.id === id);
    const ids = [
      ...(earlier?.ids ?? []).filter((id) => !wasChecked(id)),
      ...failed.map((r) => r.id),
    ];
    const file = fileOf(subject);
    if (ids.length === 0) {
      rmSync(file, { force: true });
      continue;
    }
    const { seed, full, settings } = report;
    const { quick, thoroughSeconds } = sizeOptions(settings);
    const current = { seed, full, quick, scenarioSeconds: thoroughSeconds };
    await makeDirectory(dirname(file));
    replaceFile(file, JSON.stringify({ ...(failed.length > 0 ? current : earlier), ids }));
  }
}

function fileOf(target: Label): string {
  return `${cachePathOf(target)}.json`;
}
