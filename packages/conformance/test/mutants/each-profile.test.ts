/** A cheap mutant of each profile, because `npm test` has no time for those of mutants.test.ts. */

import { assert, expect, test } from "vitest";
import { judgeMutant, mutants } from "../../mutants/index.ts";
import { requirements } from "../../src/index.ts";

test.concurrent.for([
  "close-once-only",
  "claims-no-resume",
  "snapshot-empty-indefinite",
  "get-shared-in-flight",
  "stored-large-in-pieces",
  "theirs-keep-revisions",
])("the mutant %s is found", async (name) => {
  const mutant = mutants.find(({ id }) => id === name);
  assert(mutant !== undefined, "there is no such mutant");
  const { faults, kills } = await judgeMutant(mutant, requirements, { extent: "named" });
  expect(faults).toEqual([]);
  expect(kills.map(({ id }) => id)).toEqual(mutant.breaks);
});
