/** What the requirements of the core chapter have in common. */

import type { ChapterRequirement, Requirement } from "../requirement.ts";

/** A MUST of the core profile. */
export function coreMust(own: ChapterRequirement): Requirement {
  return { ...own, level: "MUST", profile: "core" };
}
