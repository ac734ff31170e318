/** Describes a requirement as this version of the suite counts it. */

import type { Requirement } from "../requirements/requirement.ts";
import type { SelectedRequirement } from "../verdict/report.ts";
import { kitVersion } from "./kit-version.ts";

/** The fields that identify a requirement in a report. */
export function describeRequirement(requirement: Requirement): SelectedRequirement {
  const { id, level, profile, title } = requirement;
  const provisional = isProvisional(requirement) ? ({ provisional: true } as const) : {};
  return { id, level, ...provisional, profile, title };
}

/**
 * Whether a requirement was added within the given major version of the suite (default: this one).
 */
export function isProvisional({ since }: Pick<Requirement, "since">, version?: string): boolean {
  if (since === undefined || since === `${major(since)}.0.0`) return false;
  return major(since) === major(version ?? kitVersion());
}

function major(version: string): string {
  return version.split(".")[0] ?? version;
}
