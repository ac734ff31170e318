/**
 * Which requirements affect the verdict. Those added in a minor version do not until the next major
 * one.
 */

import type { Requirement } from "../requirements/requirement.ts";
import { kitVersion } from "../run/kit-version.ts";
import type { RequirementReport } from "./report.ts";

/**
 * Whether a requirement was added within the given major version of the suite (default: this one).
 */
export function isProvisional({ since }: Pick<Requirement, "since">, version?: string): boolean {
  if (since === undefined || since === `${major(since)}.0.0`) return false;
  return major(since) === major(version ?? kitVersion());
}

/** Whether a requirement affects the verdict: it is a MUST and is not provisional. */
export function decides({
  level,
  provisional,
}: {
  readonly level: Requirement["level"];
  readonly provisional?: true;
}): boolean {
  return level === "MUST" && provisional !== true;
}

/** Whether this result makes its subject not conformant. */
export function failsRun(result: RequirementReport): boolean {
  return result.status === "failed" && (decides(result) || result.unexpectedPass === true);
}

function major(version: string): string {
  return version.split(".")[0] ?? version;
}
