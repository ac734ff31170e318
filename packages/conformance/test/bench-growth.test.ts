/** Which costs `conformance bench` marks. */

import { spreadOf } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { fastGrowth } from "../src/bench/growth.ts";
import type { MeasureName } from "../src/bench/measures.ts";

test.for<[string, MeasureName, number[], number[], number | undefined]>([
  ["a rate that holds", "update1", [1_000], [700], undefined],
  ["a rate that falls with the size", "update1", [1_000], [100], 10],
  ["a rate with one good round", "update1", [1_000], [100, 100, 900], undefined],
  ["a rate that only leaves the caches", "get", [1e6], [2e5], undefined],
  ["a delay that grows with the size", "watchDelay", [0.001], [0.01], 10],
  ["a linear open", "open", [0.1], [1.5], undefined],
  ["a quadratic open", "open", [0.1], [10], 100],
  ["a list that is too short to judge", "listAll", [0.0002], [0.02], undefined],
  ["linear memory", "heap", [1e7], [1e8], undefined],
  ["quadratic memory", "heap", [1e7], [1e9], 100],
])("%s", ([, name, small, large, factor]) => {
  const growth = fastGrowth([
    { resources: 100, figures: { [name]: spreadOf(small) } },
    { resources: 1_000, figures: { [name]: spreadOf(large) } },
  ]);
  const marks = growth.map((mark) => [mark.measure, Math.round(mark.factor)]);
  expect(marks).toEqual(factor === undefined ? [] : [[name, factor]]);
});
