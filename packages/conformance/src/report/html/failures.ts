/** The first sections of the page: what failed, and what was not tested. */

import { type FailureGroup, groupFailures, plainHeading } from "../failure-groups.ts";
import { failureText } from "../failure-text.ts";
import { type Markup, markup } from "../markup.ts";
import { replayCommand } from "../replay-command.ts";
import type { Report, RequirementReport, SubjectReport } from "../../verdict/report.ts";
import { remarkLines, smallRunName, untestedLines, weakenedLines } from "../run-size.ts";
import { shortTraceLines } from "../trace-lines.ts";
import { sentence, trace } from "./detail.ts";
import { plural } from "../../checks/scenarios/plural.ts";
import { decides } from "../../verdict/outcome.ts";
import { gapsIn } from "../gaps.ts";
import { outcomeWords } from "../wording.ts";

interface Cause {
  readonly subject: SubjectReport;
  readonly group: FailureGroup;
  /** The id of its entry in the page. */
  readonly anchor: string;
}

function causesOf({ subjects }: Report): readonly Cause[] {
  return subjects
    .flatMap((subject) => groupFailures(subject.requirements).map((group) => ({ subject, group })))
    .map((cause, index) => ({ ...cause, anchor: `cause-${index + 1}` }));
}

/** One line per cause, which links to its entry. */
export function causeList(report: Report): readonly Markup[] {
  const items = causesOf(report).map(({ subject, group, anchor }) => {
    const { headline, first, others } = group;
    const named = first.explanation === undefined ? headline : failureText(group).violated;
    const name = report.subjects.length > 1 ? markup`<bdi>${subject.name}</bdi>: ` : undefined;
    const checks = plural(others.length + 1, "check");
    const text =
      explained(first) ??
      (headline === undefined ? markup`<bdi>${first.message}</bdi>` : sentence(headline.title));
    return markup`<li>${name}<a href="#${anchor}">${named?.id ?? "Failure"}</a> <small>${first.level}, ${checks}</small> ${text}</li>`;
  });
  return items.length === 0 ? [] : [markup`<ul class="causes" aria-label="Causes">${items}</ul>`];
}

/** The MUSTs that were skipped, inconclusive or known to fail, with one entry for each reason. */
export function gapList({ subjects }: Report): readonly Markup[] {
  const items = subjects.flatMap((subject) =>
    gapsIn(subject.requirements.filter(decides)).map(({ outcome, reason, results }) => {
      const name = subjects.length > 1 ? markup`<bdi>${subject.name}</bdi>: ` : undefined;
      const links = results.map(({ id }) => link(id));
      return markup`<li>${name}<b class="${outcome}">${outcomeWords[outcome]}</b> <bdi>${reason}</bdi> <small>${links}</small></li>`;
    }),
  );
  if (items.length === 0) return [];
  return [markup`<ul class="gaps" aria-label="Required, but not passed">${items}</ul>`];
}

/** One entry per cause, with its trace and the command that repeats it. */
export function failuresSection(report: Report): readonly Markup[] {
  const items = causesOf(report).map((cause) => failureItem(report, cause));
  if (items.length === 0) return [];
  return [
    markup`<section aria-labelledby="failures">`,
    markup`<h2 id="failures">Failures</h2>`,
    markup`<ul class="failures">`,
    ...items,
    markup`</ul>`,
    markup`</section>`,
  ];
}

function failureItem(report: Report, { subject, group, anchor }: Cause): Markup {
  const { headline, first, others } = group;
  const command = replayCommand(report, [subject], first.id);
  const { violated, foundBy, message } = failureText(group);
  const linkIfListed = (id: string): Markup =>
    report.requirements.some((each) => each.id === id) ? link(id) : markup`${id} `;
  const heading =
    headline && markup`${linkIfListed(headline.id)}${headline.level} ${sentence(headline.title)}`;
  const parts = [
    markup`<p><b class="failed"><bdi>${subject.name}</bdi></b> ${explained(first) ?? heading ?? plainHeading(first)}</p>`,
    trace(first.explanation?.lines ?? []),
    violated && markup`<p>Violates ${linkIfListed(violated.id)}${sentence(violated.title)}</p>`,
    foundBy && markup`<p>Found by ${link(foundBy.id)}${sentence(foundBy.title ?? "")}</p>`,
    message === undefined ? undefined : markup`<p><code>${message}</code></p>`,
    trace(shortTraceLines(first), first.timeline !== undefined),
    others.length === 0
      ? undefined
      : markup`<p>Same cause: ${others.map(({ id }) => link(id))}</p>`,
    command === undefined
      ? undefined
      : markup`<p>Repeat: <code class="command">${command}</code></p>`,
  ];
  return markup`<li id="${anchor}">${parts}</li>`;
}

function link(id: string): Markup {
  return markup`<a href="#${id}">${id}</a> `;
}

function explained({ explanation }: RequirementReport): Markup | undefined {
  return explanation && markup`<bdi>${sentence(explanation.summary)}</bdi>`;
}

/** Missing hooks, and the remarks of checks, such as a time limit that cut one short. */
export function untestedSection(report: Report): readonly Markup[] {
  const shown: Markup[] = [];
  const folded: Markup[] = [];
  for (const subject of report.subjects) {
    const ofSize = new Set(remarkLines(subject, "sizeNotes"));
    for (const line of [...weakenedLines(subject), ...untestedLines(subject)]) {
      const items = ofSize.has(line) ? folded : shown;
      items.push(markup`<li><bdi>${subject.name}</bdi>: <bdi>${line}</bdi></li>`);
    }
  }
  if (shown.length + folded.length === 0) return [];
  const summary = `A ${smallRunName(report) ?? "small run"} tries fewer and smaller cases (${plural(folded.length, "limit")})`;
  const details = markup`<details><summary>${summary}</summary><ul class="errors">${folded}</ul></details>`;
  return [
    markup`<section aria-labelledby="untested">`,
    markup`<h2 id="untested">Limits of this run</h2>`,
    ...(shown.length === 0 ? [] : [markup`<ul class="errors">${shown}</ul>`]),
    ...(folded.length === 0 ? [] : [details]),
    markup`</section>`,
  ];
}
