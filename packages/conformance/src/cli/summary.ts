/** Says at the end of a run what came out: what failed and how to repeat it, a table, a verdict. */

import { decides } from "../report/provisional.ts";
import { replayCommand } from "../report/replay-command.ts";
import type { ProfileReport, Report, RequirementReport, SubjectReport } from "../report/report.ts";
import { verdictOf } from "../report/verdict.ts";
import { requirements as suite } from "../requirements/index.ts";
import { align } from "./align.ts";
import type { Paint } from "./paint.ts";

/** What the summary needs to know beside the report. */
export interface SummaryOptions {
  readonly paint: Paint;
  /** What a person opens to see more. */
  readonly reportPath: string | undefined;
}

/** The lines that end a run. */
export function summaryLines(report: Report, options: SummaryOptions): string[] {
  const { paint, reportPath } = options;
  return [
    ...report.subjects.flatMap((subject) => findings(report, subject, paint)),
    "",
    ...table(report, paint),
    ...report.subjects.flatMap((subject) => leftOut(report, subject)),
    "",
    verdict(report, paint) + (reportPath === undefined ? "" : ` Report: ${reportPath}`),
  ];
}

/** So many failures are told in full, and so many other symptoms of each. */
const mostTold = 3;

/** What has failed. What fails alike is told once; the shortest story comes first. */
function failures(report: Report, subject: SubjectReport, paint: Paint): string[] {
  const failed = subject.requirements
    .filter(({ status }) => status === "failed")
    .toSorted((a, b) => (a.story?.length ?? 0) - (b.story?.length ?? 0));
  return [...Map.groupBy(failed, likeness).values()].flatMap((group, index) => {
    const [first, ...others] = group as [RequirementReport, ...RequirementReport[]];
    const ids = group.map(({ id }) => id);
    if (index >= mostTold && first.story === undefined && decides(first))
      return [`  ${paint.red("failed")} ${someOf(ids)} ${first.message}`];
    const symptoms = [...Map.groupBy(group, symptom).values()].slice(1, 1 + mostTold);
    const replay = replayCommand(report, [subject], first.id);
    return [
      `  ${paint.red("failed")} ${paint.bold(`${first.id} ${first.level} ${first.title}`)}`,
      `    ${first.message}`,
      ...(first.story ?? []).map((step, i) => `      ${i + 1}. ${step}`),
      ...(first.provisional
        ? ["    provisional: it decides nothing before the next major version"]
        : []),
      ...(others.length > 0 ? [`    the same for ${someOf(ids.slice(1))}`] : []),
      ...symptoms.map(([one]) => `    in ${one?.id} it shows as: ${one?.message}`),
      ...(replay === undefined ? [] : [paint.dim(`    ${replay}`)]),
    ];
  });
}

/** What did not pass, with what to do about it. */
function findings(report: Report, subject: SubjectReport, paint: Paint): string[] {
  const lines: string[] = subject.errors.map((error) => `  ${paint.red("error")} ${error}`);
  lines.push(...failures(report, subject, paint));
  for (const each of subject.requirements) {
    const head = `${each.id} ${each.level} ${each.title}`;
    if (each.status === "known-failure") {
      lines.push(
        `  ${paint.yellow("known failure")} ${head}`,
        `    ${each.reason}: ${each.message}`,
      );
    } else if (each.notJudged === true) {
      lines.push(`  ${paint.yellow("not judged")} ${head}`, `    ${each.message}`);
      const replay = replayCommand(report, [subject], each.id);
      if (replay !== undefined) lines.push(paint.dim(`    ${replay}`));
    } else if (each.status === "skipped") {
      lines.push(`  ${paint.yellow("skipped")} ${head}`, `    ${each.message}`);
    }
  }
  lines.push(...whereToLook(report, subject, paint));
  return lines.length === 0 ? [] : ["", paint.bold(subject.name), ...lines];
}

/** The command that explains what has failed: the first few, since one cause often fails many. */
function whereToLook(report: Report, { requirements }: SubjectReport, paint: Paint): string[] {
  const known = new Set(suite.map(({ id }) => id));
  const explained = requirements.filter(({ id, status }) => status === "failed" && known.has(id));
  if (explained.length === 0 || report.command === undefined) return [];
  const ids = explained.slice(0, 3).map(({ id }) => id);
  return [paint.dim(`  why, and where to look: ${report.command} explain ${ids.join(" ")}`)];
}

/** One bug shows in many lives. What decides is never told under the name of what does not. */
function likeness(report: RequirementReport): string {
  return `${decides(report)} ${report.story === undefined ? report.message : "lives"}`;
}

/** The verb that a message begins with, and the sentence that it names. */
function symptom({ message = "" }: RequirementReport): string {
  return `${/^[a-z]+/.exec(message)?.[0]} ${/[A-Z]+-\d{3}/.exec(message)?.[0]}`;
}

/** The first few of a list of ids, and how many more there are. */
function someOf(ids: readonly string[]): string {
  const shown = ids.slice(0, 8);
  const more = ids.length - shown.length;
  return shown.join(", ") + (more === 0 ? "" : ` and ${more} more`);
}

function table(report: Report, paint: Paint): string[] {
  const rows = report.subjects.flatMap((subject) =>
    Object.entries(subject.profiles).map(([profile, counts]) => ({ subject, profile, counts })),
  );
  const colour = { conformant: paint.green, partial: paint.yellow, "not-conformant": paint.red };
  const head = ["subject", "profile", "result", "passed", "failed", "skipped"];
  const skippedOf = ({ skipped, notJudged = 0 }: ProfileReport): number => skipped - notJudged;
  const body = rows.map(({ subject, profile, counts }) => [
    subject.name,
    profile,
    colour[counts.result](counts.result),
    String(counts.passed),
    counts.failed > 0 ? paint.red(String(counts.failed)) : "0",
    skippedOf(counts) > 0 ? paint.yellow(String(skippedOf(counts))) : "0",
  ]);
  // What few runs have gets a column only where there is some of it.
  const rare = (title: string, counted: (counts: ProfileReport) => number): void => {
    if (rows.every(({ counts }) => counted(counts) === 0)) return;
    head.push(title);
    rows.forEach(({ counts }, index) => body[index]?.push(String(counted(counts))));
  };
  rare("not judged", ({ notJudged = 0 }) => notJudged);
  rare("known failures", ({ knownFailures }) => knownFailures);
  rare("not applicable", ({ notApplicable }) => notApplicable);
  return align([head.map(paint.bold), ...body], [3, 4, 5, 6, 7, 8]);
}

/** One line for the profiles of which nothing applies, and for what the subject gives no means to judge. */
function leftOut(report: Report, { name, profiles, notJudged = [] }: SubjectReport): string[] {
  const absent = new Set(
    report.requirements.map(({ profile }) => profile).filter((profile) => !profiles[profile]),
  );
  const means = notJudged.map((line) => /the subject has no (.*)\)$/.exec(line)?.[1] ?? line);
  const parts = [
    ...(absent.size > 0 ? [`claims nothing of ${[...absent].join(", ")}`] : []),
    ...(means.length > 0 ? [`more can be judged if its subject has ${means.join(", ")}`] : []),
  ];
  return parts.length === 0 ? [] : [`${name}: ${parts.join("; ")}`];
}

function verdict(report: Report, paint: Paint): string {
  const { isConformant, isUndecided, words, subjects } = verdictOf(report);
  const colour = isConformant ? paint.green : isUndecided ? paint.yellow : paint.red;
  const painted = colour(words);
  return `${painted}: ${subjects.map(({ name }) => name).join(", ")}.`;
}
