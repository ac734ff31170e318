/** A few mutants for `npm test`, which has no time for all those of mutants.test.ts. */

import { expect, test } from "vitest";
import { judgeMutant, mutants } from "../../mutants/index.ts";
import { requirements } from "../../src/index.ts";

const byProfile = Map.groupBy(
  mutants,
  ({ breaks }) => requirements.find(({ id }) => id === breaks[0])?.profile,
);
const firstOfEach = [...byProfile.values()].flatMap((group) => group.slice(0, 3));

test.concurrent.for(firstOfEach)("a backend that $title is found ($id)", async (mutant) => {
  const { faults, kills } = await judgeMutant(mutant, requirements, { extent: "named" });
  expect(faults).toEqual([]);
  expect(kills.map(({ id }) => id)).toEqual(mutant.breaks);
});
