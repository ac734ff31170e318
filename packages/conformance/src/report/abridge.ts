/** Makes the report of a run with very many or very long failures smaller. */

import { safeResult } from "../run/safe-outcome.ts";
import { safeText } from "../subject/safe-text.ts";
import type { Report, RequirementReport } from "../verdict/report.ts";
import { groupFailures } from "./failure-groups.ts";

/** How much of a report is kept. */
interface Extent {
  /** The number of causes whose clearest failure stays whole. */
  readonly causes: number;
  /** The most characters in a text of any other result. */
  readonly characters: number;
}

/** From the largest to the smallest. */
export const extents: readonly Extent[] = [
  { causes: 10, characters: 300 },
  { causes: 1, characters: 80 },
];

const keptErrors = 20;

const remark = "shortened to keep this file small; repeat the requirement to see its trace";

/** Keeps the clearest failure of the first causes whole, and shortens every other result. */
export function abridge(report: Report, { causes, characters }: Extent): Report {
  const groups = report.subjects.flatMap(({ requirements }) => groupFailures(requirements));
  const whole = new Set(groups.slice(0, causes).map(({ first }) => first));
  const subjects = report.subjects.map((subject) => ({
    ...subject,
    requirements: subject.requirements.map((each) =>
      whole.has(each) ? each : brief(each, characters),
    ),
    errors: someErrors(subject.errors, characters),
  }));
  return { ...report, subjects };
}

function brief(result: RequirementReport, characters: number): RequirementReport {
  const { story, calls, timeline, explanation, ...rest } = result;
  const shorter = {
    ...rest,
    ...(explanation && { explanation: { ...explanation, lines: [] } }),
    ...((story ?? calls ?? timeline ?? explanation) && { remarks: [remark] }),
  };
  return safeResult(shorter, characters);
}

function someErrors(errors: readonly string[], characters: number): string[] {
  const kept = errors.slice(0, keptErrors).map((error) => safeText(error, characters));
  const more = errors.length - kept.length;
  return more === 0 ? kept : [...kept, `and ${more} more`];
}
