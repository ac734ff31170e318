/** The bugs that a requirement is known to find. */

import type { Mutant } from "../../mutants/mutant.ts";

/**
 * The titles of the mutants written for a requirement; if there are none, those of every mutant
 * that it kills.
 */
export function knownBugs(id: string, mutants: readonly Mutant[]): readonly string[] {
  const killed = mutants.filter(({ breaks }) => breaks.includes(id));
  const own = killed.filter(({ breaks }) => breaks[0] === id);
  return (own.length > 0 ? own : killed).map(({ title }) => title);
}
