import { requirements } from "@engenho/conformance";
import { expect, onTestFinished, test, vi } from "vitest";
import { suiteShare } from "../src/index.ts";

const all = requirements.map(({ id }) => id);

function selected(environment: { SEED: string; SOAK: string }): readonly string[] {
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const [, filter = "//"] = suiteShare();
  const pattern = new RegExp(filter.slice(1, -1));
  return all.filter((id) => pattern.test(id));
}

test("three consecutive seeds select every requirement once", () => {
  const shares = ["1", "2", "3"].flatMap((SEED) => selected({ SEED, SOAK: "" }));
  expect(shares.toSorted()).toEqual(all.toSorted());
});

test("the soak selects every requirement", () => {
  expect(selected({ SEED: "1", SOAK: "true" })).toEqual(all);
});
