/** Renders a report as JUnit XML: one suite per subject and profile, one test per requirement. */

import { profiles } from "../requirements/requirement.ts";
import { gapsOf } from "../runtime/gaps.ts";
import { decides, failsRun } from "../verdict/outcome.ts";
import type { Report, RequirementReport, SubjectReport } from "../verdict/report.ts";
import { gapsIn } from "./gaps.ts";
import { type Markup, markup } from "./markup.ts";
import { replayCommand } from "./replay-command.ts";
import { describeSize } from "./run-size.ts";
import { explanationLines, traceLines } from "./trace-lines.ts";
import { outcomeWords, selectionWords, stoppedWords, verdictOf } from "./wording.ts";

/** A JUnit test case. */
interface Case {
  readonly name: string;
  readonly durationMs: number;
  readonly outcome: "passed" | "failure" | "error" | "skipped";
  readonly message: string;
  /** The body of a failure or an error. It repeats the message, because GitLab shows only this. */
  readonly text: string;
}

interface Suite {
  readonly name: string;
  /** CI servers group by the part before the last dot. */
  readonly classname: string;
  readonly cases: readonly Case[];
  /** The subject's capability, which weakens a MUST. */
  readonly assuredBodyBytes?: number | undefined;
}

/**
 * Renders the whole file. It has a failure or an error exactly if the exit status is not 0. Known
 * failures, failed SHOULDs and failed provisional requirements are skipped tests with the reason.
 */
export function renderJUnit(report: Report): string {
  const suites = [
    ...report.subjects.flatMap((subject) => suitesOf(report, subject)),
    ...verdictSuite(report),
  ];
  const lines: readonly Markup[] = [
    markup`<?xml version="1.0" encoding="UTF-8"?>`,
    markup`<testsuites name="conformance" ${counts(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.flatMap((suite) => suiteLines(report, suite)),
    markup`</testsuites>`,
  ];
  return lines.map((line) => `${line.markup}\n`).join("");
}

/** One more case for a run that did not pass, because it may have no failed requirement. */
function verdictSuite(report: Report): readonly Suite[] {
  const { words, exitStatus } = verdictOf(report);
  if (exitStatus === 0) return [];
  const message = `${words} (exit status ${exitStatus})`;
  const lines = [message, stoppedWords(report) ?? [], report.subjects.flatMap(reasonLines)];
  const outcome = exitStatus === 1 ? "failure" : "error";
  const verdict: Case = {
    name: "verdict",
    durationMs: 0,
    outcome,
    message,
    text: lines.flat().join("\n"),
  };
  return [{ name: "conformance run", classname: "conformance", cases: [verdict] }];
}

/** What keeps a subject from being conformant. */
function reasonLines({ name, requirements, errors }: SubjectReport): string[] {
  const ids = (results: readonly RequirementReport[]): string =>
    results.map(({ id }) => id).join(", ");
  const failed = requirements.filter(failsRun);
  return [
    ...errors.slice(0, 1),
    ...(failed.length === 0 ? [] : [`failed ${ids(failed)}`]),
    ...gapsIn(requirements.filter(decides)).map(
      ({ outcome, reason, results }) => `${outcomeWords[outcome]} ${ids(results)}: ${reason}`,
    ),
  ].map((line) => `${name}: ${line}`);
}

function suitesOf(report: Report, subject: SubjectReport): readonly Suite[] {
  const { name, errors, requirements } = subject;
  const outside = errors.map((message, index) => ({
    name: `outside any requirement, ${index + 1}`,
    durationMs: 0,
    outcome: "error" as const,
    message,
    text: message,
  }));
  const byProfile = profiles.map((profile) => ({
    name: `${name} ${profile}`,
    classname: `${name}.${profile}`,
    assuredBodyBytes: subject.capabilities.assuredBodyBytes,
    cases: requirements
      .filter((each) => each.profile === profile)
      .map((each) => caseOf(report, subject, each)),
  }));
  return [{ name, classname: name, cases: outside }, ...byProfile].filter(
    ({ cases }) => cases.length > 0,
  );
}

function caseOf(report: Report, subject: SubjectReport, requirement: RequirementReport): Case {
  const {
    id,
    level,
    title,
    durationMs,
    status,
    notJudged,
    message = "",
    reason = "",
  } = requirement;
  const base = { name: `${id} ${level} ${title}`, durationMs, text: "" };
  if (status === "passed") return { ...base, outcome: "passed", message: "" };
  if (failsRun(requirement)) {
    const lines = [
      explanationLines(requirement),
      message,
      traceLines(requirement).map((line) => `  ${line}`),
      replayCommand(report, [subject], id) ?? [],
    ];
    const summary = requirement.explanation?.summary ?? message;
    return { ...base, outcome: "failure", message: summary, text: lines.flat().join("\n") };
  }
  const skipped = notJudged === true ? "inconclusive: " : "";
  const why = { failed: "failed, but does not affect the verdict: ", skipped };
  const prefix = status === "known-failure" ? `known failure: ${reason}: ` : why[status];
  return { ...base, outcome: "skipped", message: prefix + message };
}

function suiteLines(report: Report, suite: Suite): readonly Markup[] {
  const { name, classname, cases, assuredBodyBytes } = suite;
  const { date, kit, seed, environment } = report;
  const { runtime } = environment;
  const selection = selectionWords(report);
  const skipped = cases.filter(({ outcome }) => outcome === "skipped").length;
  const properties = {
    kit: kit.version,
    seed: String(seed),
    size: describeSize(report),
    ...(selection !== undefined && { selection }),
    ...(assuredBodyBytes !== undefined && { assuredBodyBytes: String(assuredBodyBytes) }),
    node: environment.node,
    ...(runtime !== undefined && { runtime, notTested: gapsOf(runtime).join("; ") }),
    platform: `${environment.platform} ${environment.arch}`,
  };
  return [
    markup`  <testsuite name="${name}" ${counts(cases)} skipped="${skipped}" timestamp="${date}">`,
    markup`    <properties>`,
    ...Object.entries(properties).map(
      ([key, value]) => markup`      <property name="${key}" value="${value}"/>`,
    ),
    markup`    </properties>`,
    ...cases.flatMap((each) => caseLines(classname, each)),
    markup`  </testsuite>`,
  ];
}

function caseLines(
  classname: string,
  { name, durationMs, outcome, message, text }: Case,
): readonly Markup[] {
  const head = markup`classname="${classname}" name="${name}" time="${seconds(durationMs)}"`;
  if (outcome === "passed") return [markup`    <testcase ${head}/>`];
  const detail =
    outcome === "skipped"
      ? markup`<skipped message="${message}"/>`
      : outcome === "failure"
        ? markup`<failure type="AssertionError" message="${message}">${text}</failure>`
        : markup`<error type="Error" message="${message}">${text}</error>`;
  return [markup`    <testcase ${head}>`, markup`      ${detail}`, markup`    </testcase>`];
}

/** Jenkins' schema does not allow `skipped` on the root. */
function counts(cases: readonly Case[]): Markup {
  const count = (wanted: Case["outcome"]): number =>
    cases.filter(({ outcome }) => outcome === wanted).length;
  const time = seconds(cases.reduce((sum, { durationMs }) => sum + durationMs, 0));
  return markup`tests="${cases.length}" failures="${count("failure")}" errors="${count("error")}" time="${time}"`;
}

function seconds(milliseconds: number): string {
  return (milliseconds / 1_000).toFixed(3);
}
