/** Formats the trace of a failure. */

import type { RequirementReport } from "../verdict/report.ts";

/** In a trace of more steps, those without a relevant call are left out. */
const manySteps = 30;

const passedAloneRemark =
  "(passed when repeated alone: the likely cause is a race, or interference between stores, such as a key, channel or lock without the store's name)";

const leakRemark =
  "(close() must end every timer, socket and file, also after a broken connection; a timer in a library usually comes from its timeout option, so replace that with a timer that you clear)";

/** The timeline, steps and calls of a failure, and the result of repeating it. */
export function traceLines(result: RequirementReport): string[] {
  return [...timelineLines(result), ...remarkLines(result), ...stepLines(result)];
}

/** The same, but without the check's own steps if the author's calls explain the failure. */
export function shortTraceLines(result: RequirementReport): string[] {
  if (result.explanation === undefined) return traceLines(result);
  return [...timelineLines(result), ...remarkLines(result)];
}

/** The explanation of a failure as plain text, if it has one. */
export function explanationLines({ explanation }: RequirementReport): string[] {
  if (explanation === undefined) return [];
  return [explanation.summary, ...explanation.lines.map((line) => `  ${line}`)];
}

function timelineLines({ timeline }: RequirementReport): string[] {
  if (timeline === undefined) return [];
  return [...timeline, "(each bar runs from a call to its return, and time runs to the right)"];
}

function remarkLines({ failureKind, passedAlone, remarks = [] }: RequirementReport): string[] {
  return [
    ...(passedAlone === true ? [passedAloneRemark] : []),
    ...(failureKind === "leak" ? [leakRemark] : []),
    ...remarks.map((each) => `(${each})`),
  ];
}

/**
 * Numbers the steps, and indents each step's calls below it. A line in parentheses is a remark,
 * not a step, and gets no number.
 */
function stepLines({ story = [], calls = [] }: RequirementReport): string[] {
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
