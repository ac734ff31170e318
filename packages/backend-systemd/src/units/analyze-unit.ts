/**
 * Finds the parts of a unit that systemd would ignore. The running manager only writes that to its
 * journal.
 */

import { isRemoval, lineProblem, unitProblem } from "./remark-wording.ts";
import { fieldOf, type RenderedUnit } from "./render-unit.ts";
import { knownCapabilities, type Remark, remarksOn } from "./systemd-analyze.ts";
import { unitOf } from "./unit-names.ts";
import type { Assignment } from "./unit-syntax.ts";

export interface Analysis {
  /** One line for each setting that does not have the effect that it asks for. */
  readonly warnings: readonly string[];
  /** Why the unit cannot be loaded, if it cannot. */
  readonly reasons: readonly string[];
  /** The assignments of settings that only earlier versions of systemd have. */
  readonly removed: readonly Assignment[];
}

/** @throws Error If `systemd-analyze` cannot be run. */
export async function analyzeUnit(unit: RenderedUnit): Promise<Analysis> {
  const all = await remarksOn(unitOf(unit.name), unit.text);
  const removals = all.filter(({ message }) => isRemoval(message));
  // The other notices are about settings that still work.
  const remarks = all.filter((remark) => remark.isWarning || removals.includes(remark));
  const ofLines = remarks.filter(({ line }) => line !== undefined);
  const ofUnit = remarks.filter(({ line }) => line === undefined);
  // The other remarks on the whole unit are about its dependencies, which the analysis does not
  // see.
  const ignored = ofUnit.filter(({ message }) => /ignoring/i.test(message));
  const fatal = ofUnit.filter(({ message }) => /refusing/i.test(message));
  const describe = (remark: Remark): string => describeRemark(remark, unit);
  return {
    warnings: [...[...ofLines, ...ignored].map(describe), ...(await unknownCapabilities(unit))],
    reasons: [...ofLines, ...fatal].map(describe),
    removed: removals.flatMap(({ line }) => assignmentAt(line, unit) ?? []),
  };
}

function assignmentAt(line: number | undefined, unit: RenderedUnit): Assignment | undefined {
  if (line === undefined) return undefined;
  return unit.assignments.find((one) => one.firstLine <= line && line <= one.lastLine);
}

function describeRemark({ line, message }: Remark, unit: RenderedUnit): string {
  if (line === undefined) return unitProblem(message);
  const assignment = assignmentAt(line, unit);
  const place = assignment === undefined ? `line ${line}` : fieldOf(unit, assignment);
  return `${place}: ${lineProblem(message, assignment?.key)}`;
}

/**
 * systemd drops a capability that it does not know, such as one without `CAP_`, and logs nothing.
 */
async function unknownCapabilities(unit: RenderedUnit): Promise<readonly string[]> {
  const lists = unit.assignments.filter(({ key }) =>
    /^(AmbientCapabilities|CapabilityBoundingSet)$/.test(key),
  );
  if (lists.length === 0) return [];
  const known = await knownCapabilities();
  const hasUnknown = ({ value }: Assignment): boolean =>
    (value.match(/[^\s~"']+/g) ?? []).some((word) => !known.has(word.toLowerCase()));
  const problem = "has a capability that systemd does not know, and ignores";
  const fix = "systemd-analyze capability lists the names";
  return lists.filter(hasUnknown).map((list) => `${fieldOf(unit, list)} ${problem}: ${fix}`);
}
