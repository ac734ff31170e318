/** Tests the mutant or correct subject that its argument names, and prints what went wrong. */

import { requirements, runSuite } from "@engenho/conformance";
import {
  judgeMutant,
  mutants,
  soundSubjects,
} from "../../../packages/conformance/mutants/index.ts";

async function faultsOf(name: string | undefined): Promise<readonly string[]> {
  const mutant = mutants.find(({ id }) => id === name);
  if (mutant !== undefined)
    return (await judgeMutant(mutant, requirements, { extent: "named" })).faults;
  const selected = soundSubjects.filter((subject) => subject.name === name);
  const { subjects } = await runSuite(selected, requirements, {
    seed: 1,
    full: false,
    quick: true,
  });
  return subjects.flatMap((report) => [
    ...report.errors,
    ...report.requirements
      .filter(({ status }) => status !== "passed")
      .map(({ id, status, message }) => `${status} ${id}: ${message}`),
  ]);
}

console.log(JSON.stringify(await faultsOf(process.argv[2])));
// A mutant may have leaked a handle.
process.exit();
