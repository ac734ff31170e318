/** Renders a report as Markdown, for a CI job summary or a comment. */

import { outcomeOf } from "../verdict/outcome.ts";
import type { Report, SubjectReport } from "../verdict/report.ts";
import { type FailureGroup, groupFailures, plainHeading } from "./failure-groups.ts";
import { pieces } from "./prose.ts";
import { replayCommand } from "./replay-command.ts";
import { describeSize, untestedLines } from "./run-size.ts";
import { shortTraceLines } from "./trace-lines.ts";
import { visible } from "./visible.ts";
import {
  labelledCounts,
  outcomeWords,
  packagesOf,
  profilesOf,
  selectionWords,
  stoppedWords,
  verdictOf,
} from "./wording.ts";

/** Renders the whole file in GitHub-flavoured Markdown. */
export function renderMarkdown(report: Report): string {
  const { words, subjects } = verdictOf(report);
  const { kit, date, seed, environment } = report;
  const selection = selectionWords(report);
  const stopped = stoppedWords(report);
  const facts = [
    ...packagesOf(report).map(code),
    `conformance ${code(kit.version)}`,
    code(date),
    `seed ${seed}`,
    describeSize(report),
    `Node ${code(environment.node)} on ${code(`${environment.platform} ${environment.arch}`)}`,
    ...(selection === undefined ? [] : [`narrowed to ${code(selection)}`]),
    ...(stopped === undefined ? [] : [stopped]),
  ];
  const lines = [
    "# Conformance",
    "",
    `**${words}**: ${subjects.map(({ name }) => code(name)).join(", ")}.`,
    "",
    ...table(report),
    "",
    `${facts.join(" · ")}.`,
    ...report.subjects.flatMap((subject) => findings(report, subject)),
  ];
  return `${lines.join("\n")}\n`;
}

function table(report: Report): readonly string[] {
  const profiles = profilesOf(report);
  const rows = report.subjects.map((subject) => [
    code(subject.name),
    ...profiles.map((profile) => {
      const counts = subject.profiles[profile];
      if (counts === undefined) return outcomeWords["not-applicable"];
      const shown = labelledCounts(counts)
        .filter(([label, count]) => label === "passed" || count > 0)
        .map(([label, count]) => `${count} ${label}`);
      return `**${counts.result.replace("-", " ")}**: ${shown.join(", ")}`;
    }),
  ]);
  const head = ["subject", ...profiles];
  return [head, head.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
}

function findings(report: Report, subject: SubjectReport): readonly string[] {
  const others = subject.requirements.filter(
    ({ status, notRun }) => status !== "passed" && status !== "failed" && notRun !== true,
  );
  const items = [
    ...subject.errors.map((error) => `- **error**: ${code(error)}`),
    ...groupFailures(subject.requirements).map((group) => finding(report, subject, group)),
    ...others.map((each) => finding(report, subject, { headline: each, first: each, others: [] })),
    ...untestedLines(subject).map((line) => `- **note**: ${code(line)}`),
  ];
  return items.length === 0 ? [] : ["", `## ${code(subject.name)}`, "", ...items];
}

function finding(
  report: Report,
  subject: SubjectReport,
  { headline, first: requirement, others: sameCause }: FailureGroup,
): string {
  const { id, provisional, status, message, reason, explanation } = requirement;
  const isRepeated = status === "failed" || requirement.notJudged === true;
  const replay = isRepeated ? replayCommand(report, [subject], id) : undefined;
  const notes = [
    ...(explanation?.lines ?? []).map(code),
    ...(headline?.id === id && !explanation
      ? []
      : [`found by ${code(id)}: ${prose(requirement.title)}`]),
    ...(reason === undefined ? [] : [`known: ${code(reason)}`]),
    ...(message === undefined ? [] : [code(message)]),
    ...shortTraceLines(requirement).map(code),
    ...(sameCause.length === 0
      ? []
      : [`same cause: ${sameCause.map((each) => code(each.id)).join(", ")}`]),
    ...(replay === undefined ? [] : [code(replay)]),
  ];
  const mark = provisional === true ? ", provisional" : "";
  const heading =
    headline && `${code(headline.id)} ${headline.level}${mark}: ${prose(headline.title)}`;
  const head = `- **${outcomeWords[outcomeOf(requirement)]}** ${explanation ? code(explanation.summary.replaceAll("`", "")) : (heading ?? plainHeading(requirement))}`;
  // A trailing backslash is a hard line break.
  return [head, ...notes].join("\\\n  ");
}

/** Escapes a requirement's sentence, keeping only its code spans as markup. */
function prose(sentence: string): string {
  return pieces(visible(sentence).replace(/\s+/g, " "))
    .map(({ text, isCode }) => (isCode ? code(text) : text.replace(/[\\`*_[\]<>&|~!#]/g, "\\$&")))
    .join("");
}

/**
 * Renders untrusted text so that it cannot become a link or a mention. Uses backticks where that is
 * safe, and otherwise a `code` element with numeric character references.
 */
function code(text: string): string {
  const seen = visible(text);
  if (/^(?! )[^`|\\\t\r\n]+(?<! )$/.test(seen)) return `\`${seen}\``;
  const numbers = seen.replace(/[^\p{L}\p{M}\p{N} ]/gu, (each) => `&#${each.codePointAt(0)};`);
  return `<code>${numbers}</code>`;
}
