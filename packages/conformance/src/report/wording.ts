/** The words for results and verdicts, which all formats share. */

import { plural } from "../checks/scenarios/plural.ts";
import { type Profile, profiles } from "../requirements/requirement.ts";
import type { Outcome } from "../verdict/outcome.ts";
import { type ProfileReport, type Report, type SubjectReport } from "../verdict/report.ts";
import { judgeRun, resultOf, type RunResult, type Verdict } from "../verdict/verdict.ts";
import { isShipped } from "./run-size.ts";

/** The label of each outcome. */
export const outcomeWords: Readonly<Record<Outcome, string>> = {
  failed: "failed",
  inconclusive: "inconclusive",
  "known-failure": "known failure",
  skipped: "skipped",
  "not-run": "not run",
  passed: "passed",
  "not-applicable": "not applicable",
};

/** A profile's counts by label. They do not overlap, unlike the fields of the report. */
export function labelledCounts(counts: ProfileReport): readonly (readonly [string, number])[] {
  const { notJudged = 0, notRun = 0 } = counts;
  return [
    ["passed", counts.passed],
    ["failed", counts.failed],
    ["skipped", counts.skipped - notJudged - notRun],
    ["inconclusive", notJudged],
    ["not run", notRun],
    ["known failures", counts.knownFailures],
    ["not applicable", counts.notApplicable],
  ];
}

/** For example `12 passed, 1 failed`. */
export function countWords(counts: ProfileReport): string {
  return labelledCounts(counts)
    .filter(([label, count]) => label === "passed" || count > 0)
    .map(([label, count]) => `${count} ${label}`)
    .join(", ");
}

/** The verdict as reports state it. */
export interface StatedVerdict extends Verdict {
  /** Green only with exit status 0. Yellow if no new failure was found, but neither conformance. */
  readonly colour: "green" | "yellow" | "red";
  /** For example `Conformant`, or `Not conformant in what was selected`. */
  readonly words: string;
  /** The subjects that are not conformant, or all of them if there are none. */
  readonly subjects: readonly SubjectReport[];
}

export function verdictOf(report: Report): StatedVerdict {
  const scope = isPartialRun(report) ? " in what was selected" : "";
  const verdict = judgeRun(report);
  const isOnlyKnown = report.subjects.every((each) => resultOf(each, true) !== "inconclusive");
  const skipped = report.subjects.every(isShipped) ? "an address cannot run" : "need more hooks";
  const words: Record<RunResult, string> = {
    error: "Could not finish",
    failed: `Not conformant${scope}`,
    interrupted: "Interrupted",
    "nothing-applies": "No selected requirement applies",
    incomplete: `Not conformant${scope}`,
    "known-failures": `Partial${scope}, with ${isOnlyKnown ? "only" : "inconclusive checks and"} known failures`,
    inconclusive: `Inconclusive${scope}`,
    "needs-subject-file": `Conformant${scope}, except for checks that ${skipped}`,
    conformant: `Conformant${scope}`,
  };
  const named = report.subjects.filter((subject) => {
    const own = resultOf(subject);
    // A stopped run says nothing about the subjects that it did not finish.
    if (report.stopped !== undefined) return own === "failed";
    return own !== "conformant" && own !== "needs-subject-file";
  });
  return {
    ...verdict,
    colour: colourOf(verdict),
    words: words[verdict.result],
    subjects: named.length > 0 ? named : report.subjects,
  };
}

function colourOf({ result, exitStatus }: Verdict): StatedVerdict["colour"] {
  if (exitStatus === 0) return result === "known-failures" ? "yellow" : "green";
  return exitStatus === 1 || result === "failed" || result === "error" ? "red" : "yellow";
}

/** The profiles with at least one selected requirement, in report order. */
export function profilesOf(report: Report): readonly Profile[] {
  return profiles.filter((profile) => report.requirements.some((each) => each.profile === profile));
}

/** Whether only a part of the suite was selected. */
export function isPartialRun(report: Report): boolean {
  return selectionWords(report) !== undefined;
}

/** Describes the selection. Returns undefined if the whole suite was selected. */
export function selectionWords({ selection }: Report): string | undefined {
  const { profiles: chosen, filter, ids, skipped, smoke } = selection;
  const words: string[] = [];
  if (smoke === true) words.push("only the basic requirements (--smoke)");
  if (chosen !== null) words.push(`profile ${chosen.join(", ")}`);
  if (filter !== null) words.push(`filter ${filter}`);
  if (ids !== undefined) words.push(`only ${ids.join(", ")}`);
  if (skipped !== undefined) words.push(`--skip left out ${skipped.join(", ")}`);
  return words.length === 0 ? undefined : words.join("; ");
}

/** Says why the run ended early. Returns undefined if it did not. */
export function stoppedWords({ stopped, error, signal, subjects }: Report): string | undefined {
  const reasons: string[] = [];
  if (error !== undefined) reasons.push(error);
  if (signal !== undefined) reasons.push(`the run was interrupted by ${signal}`);
  if (stopped === "bail") reasons.push("--bail stopped the run");
  if (stopped === "interrupted" && reasons.length === 0) reasons.push("the run was interrupted");
  if (reasons.length === 0) return undefined;
  const count = subjects.flatMap(({ requirements }) => requirements.filter((r) => r.notRun)).length;
  if (count > 0) reasons.push(`${plural(count, "requirement")} did not run`);
  return reasons.join("; ");
}

/** The tested packages, such as `engenho-backend-mine@1.2.0`, each once. */
export function packagesOf({ subjects }: Report): readonly string[] {
  const packages = subjects.flatMap((subject) => subject.package ?? []);
  return [...new Set(packages.map(({ name, version }) => `${name}@${version}`))];
}
