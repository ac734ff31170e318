/** Random properties have limits on their runs and on shrinking. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { assertProperty } from "../src/checks/assert-property.ts";

const settings = { seed: 1, numRuns: 20 };

test("a failure is shrunk, with a limited number of attempts", async () => {
  let runs = 0;
  const text = fc.string({ minLength: 500, maxLength: 2_000, size: "max" });
  const isShort = async (value: string): Promise<void> => {
    runs++;
    expect(value.length).toBeLessThan(500);
  };
  await expect(assertProperty<[string]>([text], isShort, settings)).rejects.toHaveProperty(
    "cause.message",
    expect.stringMatching(/Property failed after 1 tests/),
  );
  expect(runs).toBeGreaterThan(1);
  expect(runs).toBeLessThanOrEqual(151);
});

test("a property that holds runs numRuns times", async () => {
  let runs = 0;
  await assertProperty<[number]>([fc.nat()], async () => void runs++, settings);
  expect(runs).toBe(20);
});

test("a property gets its values and nothing else", async () => {
  await assertProperty<[string, number]>(
    [fc.constant("a"), fc.constant(1)],
    async (...given) => expect(given).toEqual(["a", 1]),
    settings,
  );
});
