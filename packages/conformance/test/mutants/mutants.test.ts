/** Mutants are killed, and every requirement is named by some mutant. */

import { requirements } from "../../src/index.ts";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { judgeMutant, mutants, soundSubjects } from "../../mutants/index.ts";
import { shortcomings } from "./shortcomings.ts";

const ids = new Set(requirements.map(({ id }) => id));

test("there are at least 60 mutants, with unique ids", () => {
  expect(mutants.length).toBeGreaterThanOrEqual(60);
  expect(new Set(mutants.map(({ id }) => id)).size).toBe(mutants.length);
  for (const { id } of mutants) expect(id).toMatch(/^[a-z0-9]+(?:-[a-z0-9]+)+$/);
});

test("mutants name only existing requirements, each once", () => {
  for (const { id, breaks, mayFail = [] } of mutants) {
    const named = [...breaks, ...mayFail];
    expect(new Set(named).size, id).toBe(named.length);
    for (const one of named) expect(ids, id).toContain(one);
  }
});

test("every requirement is named by some mutant", () => {
  const named = new Set(mutants.flatMap(({ breaks }) => breaks));
  expect(requirements.filter(({ id }) => !named.has(id)).map(({ id }) => id)).toEqual([]);
});

// Running every mutant against the whole suite takes minutes, so that is left to `npm run mutants`.
const seed = Number(process.env["SEED"]);

const someSubjects = await chosen(soundSubjects, 1);

describe(`chosen by seed ${seed}`, () => {
  test.each(someSubjects)("the correct subject $name passes", async (subject) => {
    expect(await shortcomings(subject, requirements)).toEqual([]);
  });
});

/** The seed chooses among the mutants that break a requirement. */
const oneForEach = requirements.flatMap(({ id }) =>
  mutants
    .filter(({ breaks }) => breaks.includes(id))
    .filter((_, index, all) => index === seed % all.length),
);

const judged = process.env["SOAK"] === "true" ? mutants : [...new Set(oneForEach)];

// Concurrent, because most of the time goes into waiting for events that a mutant never delivers.
test.concurrent.for(judged)("a backend that $title is found ($id)", async (mutant) => {
  const { faults, kills } = await judgeMutant(mutant, requirements, { extent: "named" });
  expect(faults).toEqual([]);
  expect(kills.map(({ id }) => id)).toEqual(mutant.breaks);
});

async function chosen<T>(all: readonly T[], count: number): Promise<readonly T[]> {
  const some = fc.shuffledSubarray([...all], { minLength: count, maxLength: count });
  return (await fc.sample(some, { seed, numRuns: 1 }))[0] ?? [];
}
