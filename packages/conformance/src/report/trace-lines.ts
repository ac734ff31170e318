/** Formats the trace of a failure. */

import type { RequirementReport } from "./report.ts";

/**
 * Numbers the steps, and indents each step's calls below it. A line in parentheses is a remark,
 * not a step, and gets no number.
 */
export function traceLines({ story = [], calls = [] }: RequirementReport): string[] {
  const callsOf = (step: number, indent: string): string[] =>
    calls.filter((call) => call.step === step).map(({ text }) => indent + text);
  let steps = 0;
  const stepLines = story.flatMap((line, index) => [
    line.startsWith("(") ? line : `${++steps}. ${line}`,
    ...callsOf(index + 1, "   "),
  ]);
  return [...callsOf(0, story.length === 0 ? "" : "   "), ...stepLines];
}
