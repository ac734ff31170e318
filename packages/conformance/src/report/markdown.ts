/** Renders a report as Markdown, for a CI job summary or a comment. */

import { outcomeOf } from "../verdict/outcome.ts";
import type { Report, SubjectReport } from "../verdict/report.ts";
import { type FailureGroup, groupFailures, plainHeading } from "./failure-groups.ts";
import { failureText } from "./failure-text.ts";
import { pieces } from "./prose.ts";
import { replayCommand } from "./replay-command.ts";
import { describeSize, untestedLines, weakenedLines } from "./run-size.ts";
import { shortTraceLines } from "./trace-lines.ts";
import { visible } from "../subject/visible.ts";
import {
  countWords,
  outcomeWords,
  packagesOf,
  profilesOf,
  selectionWords,
  stoppedWords,
  verdictOf,
} from "./wording.ts";

/** Renders the whole file in GitHub-flavoured Markdown. */
export function renderMarkdown(report: Report): string {
  const { words, subjects, exitStatus } = verdictOf(report);
  const { kit, date, seed, environment } = report;
  const { node, runtime } = environment;
  const selection = selectionWords(report);
  const stopped = stoppedWords(report);
  const facts = [
    ...packagesOf(report).map(code),
    `conformance ${code(kit.version)}`,
    code(date),
    `seed ${seed}`,
    describeSize(report),
    `${runtime === undefined ? `Node ${code(node)}` : code(runtime)} on ${code(`${environment.platform} ${environment.arch}`)}`,
    ...(selection === undefined ? [] : [`narrowed to ${code(selection)}`]),
    `exit status ${exitStatus}`,
  ];
  const lines = [
    "# Conformance",
    "",
    `**${words}**: ${subjects.map(({ name }) => code(name)).join(", ")}.`,
    "",
    ...(stopped === undefined ? [] : [`Incomplete: ${code(stopped)}`, ""]),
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
      return `**${counts.result.replace("-", " ")}**: ${countWords(counts)}`;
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
    ...[...weakenedLines(subject), ...untestedLines(subject)].map(
      (line) => `- **note**: ${code(line)}`,
    ),
  ];
  return items.length === 0 ? [] : ["", `## ${code(subject.name)}`, "", ...items];
}

function finding(report: Report, subject: SubjectReport, group: FailureGroup): string {
  const { headline, first: requirement, others: sameCause } = group;
  const { violated, foundBy, message } = failureText(group);
  const { id, provisional, status, reason, explanation } = requirement;
  const isRepeated = status === "failed" || requirement.notJudged === true;
  const replay = isRepeated ? replayCommand(report, [subject], id) : undefined;
  const notes = [
    ...(violated ? [`violates ${code(violated.id)}: ${prose(violated.title)}`] : []),
    ...(foundBy ? [`found by ${code(id)}${foundBy.title ? `: ${prose(foundBy.title)}` : ""}`] : []),
    ...(reason === undefined ? [] : [`known: ${code(reason)}`]),
    ...(message === undefined ? [] : [code(message)]),
  ];
  const advice = [
    ...(sameCause.length === 0
      ? []
      : [`same cause: ${sameCause.map((each) => code(each.id)).join(", ")}`]),
    ...(replay === undefined ? [] : [code(replay)]),
  ];
  const mark = provisional === true ? ", provisional" : "";
  const heading =
    headline && `${code(headline.id)} ${headline.level}${mark}: ${prose(headline.title)}`;
  const head = `- **${outcomeWords[outcomeOf(requirement)]}** ${explanation ? code(explanation.summary.replaceAll("`", "")) : (heading ?? plainHeading(requirement))}`;
  const parts = [
    [head],
    block(explanation?.lines ?? []),
    paragraph(notes),
    block(shortTraceLines(requirement)),
    paragraph(advice),
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n  "))
    .join("\n\n  ");
}

/** A trailing backslash is a hard line break. */
function paragraph(lines: readonly string[]): string[] {
  return lines.map((line, index) => (index < lines.length - 1 ? `${line}\\` : line));
}

/** A code block, which keeps the columns of a trace. No run of backticks in it can close it. */
function block(lines: readonly string[]): string[] {
  if (lines.length === 0) return [];
  const text = visible(lines.join("\n"));
  const longest = [...text.matchAll(/`+/g)].reduce((most, [run]) => Math.max(most, run.length), 2);
  const fence = "`".repeat(longest + 1);
  return [fence, ...text.split(/\r\n?|\n/), fence];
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
