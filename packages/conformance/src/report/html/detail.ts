/** The expandable details of a requirement's row: messages, traces and the replay command. */

import { wrongMark } from "../../run/trace/wrong-mark.ts";
import { outcomeOf } from "../../verdict/outcome.ts";
import type { Report, RequirementReport } from "../../verdict/report.ts";
import { type Markup, markup } from "../markup.ts";
import { pieces } from "../prose.ts";
import { replayCommand } from "../replay-command.ts";
import { explanationLines, traceLines } from "../trace-lines.ts";
import { outcomeWords } from "../wording.ts";

/** A result that one or more subjects share. */
interface Entry {
  /** Indexes into the report's subjects. */
  readonly subjects: number[];
  readonly result: RequirementReport;
}

/** Renders the details. `results` are in the order of the subjects. */
export function detail(
  report: Report,
  id: string,
  kind: string,
  results: readonly (RequirementReport | undefined)[],
): Markup {
  const entries = entriesOf(results).map((each) => entryLine(report, each));
  const tested = report.subjects.filter((_, index) => results[index] !== undefined);
  const failed = report.subjects.filter((_, index) => results[index]?.status === "failed");
  const command = replayCommand(report, failed.length > 0 ? failed : tested, id);
  const list = entries.length > 0 ? markup`<dl>${entries}</dl>` : undefined;
  const none =
    tested.length === 0 ? markup`<p>It applies to none of these subjects.</p>` : undefined;
  const reasons = new Set(report.subjects.flatMap((each) => each.notApplicableReasons?.[id] ?? []));
  const notApplicable = [...reasons].map((reason) => markup`<p>Not applicable: ${reason}</p>`);
  const replay =
    command === undefined
      ? undefined
      : markup`<p>Repeat: <code class="command">${command}</code></p>`;
  const explain =
    report.command === undefined || failed.length === 0
      ? undefined
      : markup`<p>Explain: <code class="command">${report.command} explain ${id}</code></p>`;
  return markup`<p>${kind}</p>${list}${none}${notApplicable}${replay}${explain}`;
}

/** Merges subjects that have identical results. */
function entriesOf(results: readonly (RequirementReport | undefined)[]): readonly Entry[] {
  const entries = new Map<string, Entry>();
  results.forEach((result, index) => {
    if (result === undefined || result.status === "passed") return;
    const { message, reason, seed } = result;
    const key = JSON.stringify([outcomeOf(result), message, reason, seed]);
    entries.getOrInsert(key, { subjects: [], result }).subjects.push(index);
  });
  return [...entries.values()];
}

function entryLine(report: Report, { subjects, result }: Entry): Markup {
  const { message, reason, seed } = result;
  const outcome = outcomeOf(result);
  const names = subjects.map(
    (index) => markup`<bdi data-subject="${index}">${report.subjects[index]?.name}</bdi> `,
  );
  const notes = [
    trace(explanationLines(result)),
    ...(message === undefined ? [] : [markup`<code>${message}</code>`]),
    trace(traceLines(result), result.timeline !== undefined),
    ...(reason === undefined ? [] : [markup` Known: ${reason}.`]),
    ...(seed === undefined ? [] : [markup` <small>seed of the check ${seed}</small>`]),
  ];
  return markup`<div><dt>${names}<b class="${outcome}">${outcomeWords[outcome]}</b></dt><dd>${notes}</dd></div>`;
}

/**
 * Renders the lines of a trace, if there are any, and marks the wrong call.
 *
 * @param hasTimeline Whether the lines must scroll, because wrapping would break their bars.
 */
export function trace(lines: readonly string[], hasTimeline: boolean = false): Markup | undefined {
  if (lines.length === 0) return undefined;
  const items = lines.map((line) =>
    line.endsWith(wrongMark) ? markup`<li><mark>${line}</mark></li>` : markup`<li>${line}</li>`,
  );
  return hasTimeline
    ? markup`<ul class="trace timeline" aria-label="Timeline and calls" tabindex="0">${items}</ul>`
    : markup`<ul class="trace">${items}</ul>`;
}

/** Renders a requirement's sentence with its code spans. */
export function sentence(title: string): readonly Markup[] {
  return pieces(title).map(({ text, isCode }) =>
    isCode ? markup`<code>${text}</code>` : markup`${text}`,
  );
}
