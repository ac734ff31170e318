/**
 * The suite accepts twenty correct backends, each of which takes one or two freedoms of the
 * contract to the extreme.
 */

import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { type Profile, requirements, type Subject } from "../src/index.ts";
import {
  applyAll,
  floodExternally,
  repeat,
  stressScenarios,
  watchAll,
  writeExternally,
  writeRandomly,
} from "../src/checks/scenarios/index.ts";
import { Random } from "../src/checks/scenarios/random.ts";
import { variation } from "../src/checks/scenarios/scripts.ts";
import { runAll, requirement } from "./support/fake-backend.ts";
import { shareOf } from "./support/share.ts";

const files = globSync("[0-9]*.ts", { cwd: `${import.meta.dirname}/correct` }).toSorted();

const isSoak = process.env["SOAK"] === "true";

/**
 * The backends, by number, that are unusual in each profile. A soak run tests every backend in all
 * profiles.
 */
const oddIn: Readonly<Record<Profile, readonly number[]>> = {
  core: [1, 2, 3, 4, 5, 6, 8, 9, 19, 20],
  watch: [1, 2, 4, 5, 13, 14, 18],
  snapshot: [1, 2, 7, 10, 18],
  concurrency: [1, 2, 7, 10, 11, 17],
  durability: [12],
  external: [15, 16],
};

test("all twenty backends are tested", () => {
  expect(files).toHaveLength(20);
  expect(new Set(Object.values(oddIn).flat()).size).toBe(20);
});

test.for(files)("%s", async (file) => {
  const module = (await import(`${import.meta.dirname}/correct/${file}`)) as {
    readonly default: Subject;
  };
  const thoroughSeconds = isSoak ? 20 : 0.3;
  const number = Number.parseInt(file, 10);
  const touched = requirements.filter(({ profile }) => isSoak || oddIn[profile].includes(number));
  const requested = shareOf(touched, number);
  const lives = { seed: Number(process.env["SEED"]), thoroughSeconds, full: false };
  const options = { ...lives, timeoutMs: 120_000 };
  const { errors, requirements: result } = await runAll(requested, module.default, options);
  const failures = result.filter(({ status }) => status === "failed");
  expect([...errors, ...failures.map(({ id, message }) => `${id} ${message}`)]).toEqual([]);
  expect(result.filter(({ status }) => status === "passed").length).toBeGreaterThan(
    isSoak ? 50 : 2,
  );
});

test.for(files.filter((file) => /^1[256]/.test(file)))(
  "%s, with external writes between the steps",
  async (file) => {
    const module = (await import(`${import.meta.dirname}/correct/${file}`)) as {
      readonly default: Subject;
    };
    const script = [
      applyAll(),
      watchAll(),
      ...repeat(2, floodExternally({ count: 4 }), writeRandomly({ times: 4 }), writeExternally()),
    ] as const;
    const seed = Number(process.env["SEED"]);
    const scripts = [1, 2, 3, 4].map((i) => variation(script, 1, new Random(seed + i)));
    const check = requirement("T-1", stressScenarios({ scripts, stepPool: [] }));
    const { requirements: result } = await runAll([check], module.default, { timeoutMs: 120_000 });
    expect(result, `seed ${seed}`).toMatchObject([{ status: "passed" }]);
  },
);
