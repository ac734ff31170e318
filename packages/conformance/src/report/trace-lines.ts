/** Formats the trace of a failed scenario. */

import type { RequirementReport } from "./report.ts";

/** Numbers the steps. A line in parentheses is a remark, not a step, and gets no number. */
export function traceLines({ story = [] }: RequirementReport): string[] {
  let steps = 0;
  return story.map((line) => (line.startsWith("(") ? line : `${++steps}. ${line}`));
}
