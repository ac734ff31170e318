/** The immutable sorted map, compared with a plain one. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SortedMap } from "../src/cache/sorted-map.ts";

const numRuns = process.env["SOAK"] === "true" ? 2_000 : 100;
const key = fc.string({ unit: fc.constantFrom("a", "b", "c", "/"), maxLength: 4 });
const all = { from: "", to: undefined };

test("every version has the values and counts of a plain map, also after later changes", async () => {
  const changes = fc.array(fc.tuple(key, fc.option(fc.nat())), { maxLength: 150, size: "max" });
  const range = fc.record({ from: key, to: fc.option(key, { nil: undefined }) });
  const property = fc.property(fc.array(key), changes, range, (initial, steps, { from, to }) => {
    const model = new Map(initial.map((name, index) => [name, index]));
    let map = SortedMap.from(model);
    const versions = steps.map(([name, value]) => {
      map = value === null ? map.without(name) : map.with(name, value);
      if (value === null) model.delete(name);
      else model.set(name, value);
      const keys = [...model.keys()].filter((one) => one >= from && (to === undefined || one < to));
      return { version: map, expected: keys.sort().map((one) => model.get(one)) };
    });
    for (const { version, expected } of versions) {
      expect([...version.values({ from, to })]).toEqual(expected);
      expect(version.count({ from, to })).toBe(expected.length);
    }
  });
  await fc.assert(property, { numRuns });
});

test.each(["ascending", "descending"])("%s keys keep the tree shallow", (order) => {
  // A tree that had become a chain would overflow the stack.
  const keys = Array.from({ length: 30_000 }, (_, index) => String(index).padStart(5, "0"));
  if (order === "descending") keys.reverse();
  let map = SortedMap.from(new Map<string, string>());
  for (const name of keys) map = map.with(name, name);
  expect([...map.values(all)]).toEqual(keys.toSorted());
  for (const name of keys) map = map.without(name);
  expect(map.count(all)).toBe(0);
});
