/** Makes a report look as if the command had produced it. */

import type { Report } from "../../src/verdict/report.ts";

export function asCommanded(report: Report, command: string, modules: readonly string[]): Report {
  const subjects = report.subjects.map((each, index) => ({
    ...each,
    module: modules[index] ?? "",
  }));
  return { ...report, command, subjects };
}
