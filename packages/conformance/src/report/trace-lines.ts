/** Formats the trace of a failure. */

import type { RequirementReport } from "./report.ts";

/** In a trace of more steps, those without a relevant call are left out. */
const manySteps = 30;

/**
 * Numbers the steps, and indents each step's calls below it. A line in parentheses is a remark,
 * not a step, and gets no number.
 */
export function traceLines({ story = [], calls = [] }: RequirementReport): string[] {
  // A scenario that timed out has calls in several steps, but no story.
  if (story.length === 0) return calls.map(({ text }) => text);
  const byStep = Map.groupBy(calls, ({ step }) => step);
  const indent = "   ";
  const callLines = (step: number): string[] =>
    (byStep.get(step) ?? []).map(({ text }) => indent + text);
  const lines = callLines(0);
  let steps = 0;
  let hidden = 0;
  for (const [index, line] of story.entries()) {
    const text = line.startsWith("(") ? line : `${++steps}. ${line}`;
    const isIrrelevant = byStep.get(index + 1)?.every(({ omitted }) => omitted) === true;
    if (story.length > manySteps && isIrrelevant && index < story.length - 1) {
      hidden++;
      continue;
    }
    if (hidden > 0) lines.push(`… ${hidden} more ${hidden === 1 ? "step" : "steps"}`);
    hidden = 0;
    lines.push(text, ...callLines(index + 1));
  }
  return lines;
}
