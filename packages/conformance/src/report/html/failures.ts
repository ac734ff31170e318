/** The first sections of the page: what failed, and what was not tested. */

import { type FailureGroup, groupFailures, otherViolated } from "../failure-groups.ts";
import { type Markup, markup } from "../markup.ts";
import { replayCommand } from "../replay-command.ts";
import type { Report, SubjectReport } from "../report.ts";
import { untestedLines } from "../run-size.ts";
import { sentence, trace } from "./detail.ts";

/** One entry per cause, with its trace and the command that repeats it. */
export function failuresSection(report: Report): readonly Markup[] {
  const items = report.subjects.flatMap((subject) =>
    groupFailures(subject.requirements).map((group) => failureItem(report, subject, group)),
  );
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

function failureItem(report: Report, subject: SubjectReport, group: FailureGroup): Markup {
  const { first, others } = group;
  const link = (id: string): Markup => markup`<a href="#${id}">${id}</a> `;
  const command = replayCommand(report, [subject], first.id);
  const violated = otherViolated(first);
  const { level, title } = violated ?? first;
  const parts = [
    markup`<p><b class="failed"><bdi>${subject.name}</bdi></b> ${violated === undefined ? link(first.id) : `${violated.id} `}${level} ${sentence(title)}</p>`,
    violated === undefined
      ? undefined
      : markup`<p>Found by ${link(first.id)}${sentence(first.title)}</p>`,
    markup`<p><code>${first.message}</code></p>`,
    trace(first),
    others.length === 0
      ? undefined
      : markup`<p>Same cause: ${others.map(({ id }) => link(id))}</p>`,
    command === undefined
      ? undefined
      : markup`<p>Repeat: <code class="command">${command}</code></p>`,
  ];
  return markup`<li>${parts}</li>`;
}

/** Missing hooks, and the remarks of checks, such as a time limit that cut one short. */
export function untestedSection({ subjects }: Report): readonly Markup[] {
  const items = subjects.flatMap((subject) =>
    untestedLines(subject).map(
      (line) => markup`<li><bdi>${subject.name}</bdi>: <bdi>${line}</bdi></li>`,
    ),
  );
  if (items.length === 0) return [];
  return [
    markup`<section aria-labelledby="untested">`,
    markup`<h2 id="untested">Limits of this run</h2>`,
    markup`<ul class="errors">${items}</ul>`,
    markup`</section>`,
  ];
}
