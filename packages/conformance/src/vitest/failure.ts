/** What vitest shows for a result that is not a pass. */

import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { installedCommand, shellQuote } from "@engenho/sdk/internal";
import { givenOptions, replayOptions } from "../report/replay-command.ts";
import { explanationLines, shortTraceLines } from "../report/trace-lines.ts";
import { recordSize } from "../run/recorded-size.ts";
import { type CheckOptions, resolveSettings } from "../stores/check-settings.ts";
import type { Subject } from "../subject/subject.ts";
import type { RequirementReport } from "../verdict/report.ts";

export function skipReason(report: RequirementReport): string | undefined {
  const { status, message } = report;
  if (status === "known-failure") return `known failure: ${report.reason}`;
  if (status === "failed") return `failed, but does not affect the verdict: ${message}`;
  if (report.notJudged === true) return `inconclusive: ${message}`;
  if (report.notApplicable === true) return `not applicable: ${message}`;
  return message;
}

export function failure(
  report: RequirementReport,
  details: string | undefined,
  { module }: Subject,
  given: CheckOptions,
): Error {
  const resolved = resolveSettings(given);
  const { seed, full } = resolved;
  const path = module?.startsWith("file:")
    ? shellQuote(relative(process.cwd(), fileURLToPath(module)))
    : "<subject file>";
  const options = replayOptions(report, { seed, full, settings: recordSize(resolved) });
  const message = [
    ...explanationLines(report),
    `${report.message} (seed ${seed})`,
    ...shortTraceLines(report).map((line) => `  ${line}`),
    `Repeat: ${installedCommand("conformance")} ${[path, ...givenOptions(given), options].join(" ")}`,
  ].join("\n");
  // The stack of a failed assertion points into the suite. Other stacks may point at the bug.
  const error = new Error(message, report.failureKind === "assertion" ? {} : { cause: details });
  error.stack = `Error: ${message}`;
  return error;
}

/** A stack would only point into the suite. */
export function notTested(reason: string | undefined): Error {
  const error = new Error(`required, but not tested: ${reason}`);
  error.stack = `Error: ${error.message}`;
  return error;
}
