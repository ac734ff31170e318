/** Passes the author's text in a result through `safeText`, once the result has been judged. */

import { safeLines, safeText } from "../subject/safe-text.ts";
import type { RequirementOutcome } from "../verdict/outcome.ts";
import type { RequirementReport } from "../verdict/report.ts";

/** The suite's own values, which programs compare. Any other field may quote an author. */
const ownFields: ReadonlySet<string> = new Set([
  "cause",
  "failureKind",
  "id",
  "keptStores",
  "level",
  "life",
  "origin",
  "profile",
  "rulesOut",
  "status",
  "title",
  "violates",
]);

export function safeOutcome(outcome: RequirementOutcome): RequirementOutcome {
  const { report, details } = outcome;
  return { ...outcome, report: safeResult(report), details: details && safeLines(details) };
}

/** @param limit The most characters in one text. */
export function safeResult(result: RequirementReport, limit?: number): RequirementReport {
  const safeValue = (value: unknown): unknown => {
    if (typeof value === "string") return safeText(value, limit);
    if (Array.isArray(value)) return value.map(safeValue);
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([field, each]) => [
        field,
        ownFields.has(field) ? each : safeValue(each),
      ]),
    );
  };
  return safeValue(result) as RequirementReport;
}
