/** Every mutant is killed by what it names, and every requirement is proven by a mutant. */

import { requirements } from "../../src/index.ts";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { judgeMutant, mutants, soundSubjects } from "../../src/mutants/index.ts";
import { longLifeMutants } from "../../src/mutants/cross-profile/long-scenarios.ts";
import { shortcomings } from "./shortcomings.ts";

const ids = new Set(requirements.map(({ id }) => id));

test("there are at least 60, each with an id of its own", () => {
  expect(mutants.length).toBeGreaterThanOrEqual(60);
  expect(new Set(mutants.map(({ id }) => id)).size).toBe(mutants.length);
  for (const { id } of mutants) expect(id).toMatch(/^[a-z0-9]+(?:-[a-z0-9]+)+$/);
});

test("they name requirements that there are, each once", () => {
  for (const { id, breaks, mayFail = [] } of mutants) {
    const named = [...breaks, ...mayFail];
    expect(new Set(named).size, id).toBe(named.length);
    for (const one of named) expect(ids, id).toContain(one);
  }
});

test("every requirement is named by one", () => {
  const named = new Set(mutants.flatMap(({ breaks }) => breaks));
  expect(requirements.filter(({ id }) => !named.has(id)).map(({ id }) => id)).toEqual([]);
});

// All of them, what else they fail, and all sound backends take minutes: `npm run mutants`.
const seed = Number(process.env["SEED"]);
const mostMutants = 10;

describe(`chosen by seed ${seed}`, () => {
  test.each(chosen(soundSubjects, 1))("$name, which is sound, passes", async (subject) => {
    expect(await shortcomings(subject, requirements)).toEqual([]);
  });

  test.each([...new Set([...chosen(longLifeMutants, 1), ...chosen(mutants, mostMutants)])])(
    "a backend that $title is found ($id)",
    async (mutant) => {
      const { faults, kills } = await judgeMutant(mutant, requirements, { extent: "named" });
      expect(faults).toEqual([]);
      expect(kills.map(({ id }) => id)).toEqual(mutant.breaks);
    },
  );
});

function chosen<T>(all: readonly T[], count: number): readonly T[] {
  const some = fc.shuffledSubarray([...all], { minLength: count, maxLength: count });
  return fc.sample(some, { seed, numRuns: 1 })[0] ?? [];
}
