/** What vitest's default reporter would hide, because it fails no test. */

import { failsRun } from "../verdict/outcome.ts";
import type { RequirementReport } from "../verdict/report.ts";

/** The failed SHOULDs, the failed provisional requirements and the warnings among these results. */
export function warningLines(name: string, results: readonly RequirementReport[]): string[] {
  const sorted = results.toSorted((a, b) => a.id.localeCompare(b.id));
  const failures = sorted
    .filter((result) => result.status === "failed" && !failsRun(result))
    .map(({ id, level, message }) => `  failed ${id} ${level}: ${message}`);
  const warnings = sorted.flatMap(({ id, message, warnings: texts = [] }) =>
    texts.filter((text) => text !== message).map((text) => `  warning ${id}: ${text}`),
  );
  if (failures.length + warnings.length === 0) return [];
  return [`Found in ${name}, without failing a test:`, ...failures, ...warnings];
}
