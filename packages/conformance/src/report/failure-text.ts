/** Decides what the progress lines, the summary and the pages say about one cause. */

import { requirements } from "../requirements/index.ts";
import { isHangOrError, remedyCause } from "../run/trace/cause-types.ts";
import { noFaultLine, raceEnding } from "../run/trace/closing-lines.ts";
import type { RequirementReport, SelectedRequirement } from "../verdict/report.ts";
import type { FailureGroup } from "./failure-groups.ts";

/** What follows the heading of a failure, and the calls of its explanation. */
export interface FailureText {
  /** The requirement that an explained mistake violates, if that is known. */
  readonly violated?: Pick<SelectedRequirement, "id" | "title"> | undefined;
  /** That requirement's `fix`, if the mistake shows only in what its check adds. */
  readonly advice?: string | undefined;
  /** The check that failed, unless it is the heading. */
  readonly foundBy?: { readonly id: string; readonly title?: string } | undefined;
  /** The check's own message. */
  readonly message?: string | undefined;
}

/** That a write survives a crash or a power loss, and that it survives a reopen. */
const crashRules: ReadonlySet<string | undefined> = new Set(["CORE-102", "CORE-105"]);
const reopenRule = "CORE-100";

/** Any check may meet a mistake first, so beside an explanation its words would only mislead. */
export function failureText(group: FailureGroup): FailureText {
  const { headline, first } = group;
  // The message of an inconclusive result has its excuse.
  if (first.explanation === undefined || first.status !== "failed")
    return { foundBy: headline?.id === first.id ? undefined : first, message: first.message };
  const id = violatedId(group);
  return {
    violated: [first, ...requirements].find((each) => each.id === id),
    advice:
      group.isSpecific && id === headline?.id && !first.explanation.cause?.startsWith(remedyCause)
        ? requirements.find((each) => each.id === id)?.fix
        : undefined,
    foundBy: { id: first.id },
  };
}

function violatedId({ headline, first, others, isSpecific }: FailureGroup): string | undefined {
  const lastLine = first.explanation?.lines.at(-1);
  if (lastLine?.endsWith(raceEnding) && crashRules.has(first.violates ?? first.id))
    return undefined;
  if (lastLine === noFaultLine) return crashRules.has(first.violates) ? reopenRule : undefined;
  if (isSpecific === true && !crashRules.has(first.violates)) return headline?.id;
  if (first.violates !== undefined) return first.violates;
  const isCited = headline !== undefined && others.some(({ violates }) => violates === headline.id);
  if (isCited && !crashRules.has(headline.id)) return headline.id;
  return failsOwnRule(first) ? first.id : undefined;
}

/** A hang, an error, or a mistake in plain writes, can end a check on any topic. */
function failsOwnRule({ id, failureKind, inSetUp, explanation }: RequirementReport): boolean {
  if (isHangOrError(explanation?.cause ?? "")) return false;
  const isBroad = requirements.some((each) => each.id === id && each.isBroad === true);
  return failureKind === "assertion" && !inSetUp && !isBroad && !explanation?.replayed;
}
