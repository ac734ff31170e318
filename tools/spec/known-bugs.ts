/** Generates the titles of mutants that `conformance explain` prints. */

import { mutants } from "../../packages/conformance/mutants/index.ts";
import { requirements } from "../../packages/conformance/src/index.ts";

/** The source of the module that has the titles. */
export function knownBugsModule(): string {
  const entries = requirements.map(({ id }) => `  "${id}": ${JSON.stringify(titlesFor(id))},`);
  return `/** The bugs that each requirement is known to find. \`npm run spec\` generates this file. */

// prettier-ignore
export const knownBugs: Readonly<Record<string, readonly string[]>> = {
${entries.join("\n")}
};
`;
}

/** Those of the mutants written for a requirement, or else of every mutant that it kills. */
function titlesFor(id: string): readonly string[] {
  const killed = mutants.filter(({ breaks }) => breaks.includes(id));
  const own = killed.filter(({ breaks }) => breaks[0] === id);
  return (own.length > 0 ? own : killed).map(({ title }) => title);
}
