/** Seeded runs on a faulty server. A store may lose only what its server has lost. */

import { describe, expect, test } from "vitest";
import { names, positionOf, Run, type Scenario, type Version } from "./random-run.ts";
import { firstSeed, seedRandomness } from "./seeded.ts";

const count = process.env["SOAK"] === "true" ? 100 : 2;
const seeds = Array.from({ length: count }, (_, index) => firstSeed + index);

const lossy: Scenario = {
  loss: 0.1,
  failovers: 0,
  deaths: 0,
  restores: 0,
  cleanUp: "compact",
  writesPerClient: 60,
};
const failing = { loss: 0.06, failovers: 8, deaths: 0.01, restores: 0.1, writesPerClient: 30 };

async function play(scenario: Scenario, seed: number): Promise<Run> {
  const restore = seedRandomness(seed);
  try {
    const run = new Run(scenario, seed);
    await run.play();
    return run;
  } finally {
    restore();
  }
}

/** Apart from what the server has lost, all versions lie on one history, which all handles have. */
function expectOneHistory(run: Run): void {
  const isKept = ({ revision }: Version) => !run.server.lost.has(revision);
  const [final = []] = run.finalReads;
  for (const reads of run.finalReads) expect(reads).toEqual(final);
  expect(new Set(final.map(({ tokens }) => tokens[0])).size).toBe(1);
  expect(run.missed.filter(isKept)).toEqual([]);
  expect(run.errors.filter(({ code }) => !/^(conflict|unavailable|timeout)$/.test(code))).toEqual(
    [],
  );
  const kept = [...run.seen, ...run.acknowledged].filter(isKept);
  const history = [...kept.toSorted((a, b) => positionOf(a) - positionOf(b)), ...final];
  expect(history.filter(({ tokens }) => tokens.some((one) => run.refused.has(one)))).toEqual([]);
  expect(history.filter(({ tokens }) => new Set(tokens).size < tokens.length)).toEqual([]);
  for (const name of names) {
    const versions = history.filter((one) => one.name === name);
    expect(versions.filter((one, index) => !follows(one, versions.slice(0, index)))).toEqual([]);
  }
}

function follows(version: Version, earlier: readonly Version[]): boolean {
  const last = earlier.at(-1);
  if (last === undefined) return true;
  if (positionOf(version) <= positionOf(last))
    return version.revision === last.revision && version.tokens.join() === last.tokens.join();
  const isRestored = earlier.every(({ tokens }) => tokens[0] !== version.tokens[0]);
  return isRestored || last.tokens.every((token, index) => version.tokens[index] === token);
}

test.for(seeds)("writes finish although a tenth of the calls fail (seed %i)", async (seed) => {
  const run = await play(lossy, seed);
  expectOneHistory(run);
  expect(run.acknowledged.length).toBeGreaterThan(lossy.writesPerClient);
  // Otherwise no writer was paused for a whole clean-up.
  expect(run.server.reusedNumbers).toBeGreaterThan(0);
});

describe.for(["compact", "purge", "length"] as const)("with clean-ups by %s", (cleanUp) => {
  test.for(seeds)("failovers lose only what the server lost (seed %i)", async (seed) => {
    const run = await play({ ...failing, cleanUp }, seed);
    expectOneHistory(run);
    expect(run.server.failovers).toBeGreaterThan(0);
  });
});

// Such a run ends only when every client has had enough writes acknowledged.
describe.for([
  { limit: "throttled", writesPerClient: 10 },
  { limit: "slow", writesPerClient: 3, firstFailoverBy: 8 },
] as const)("on a server that stays $limit", (trouble) => {
  const scenario = { ...failing, ...trouble, cleanUp: "purge" } as const;
  const fewSeeds = seeds.slice(0, count / 2);

  test.for(fewSeeds)("all writes finish (seed %i)", async (seed) => {
    const run = await play({ ...scenario, loss: 0, failovers: 0, deaths: 0 }, seed);
    expectOneHistory(run);
    // A call fails only by losing a race, or while its handle is catching up.
    const others = run.errors.filter(({ code, timeLimit }) => code !== "conflict" && !timeLimit);
    expect(others.map(({ message }) => message)).toEqual([]);
  });

  test.for(fewSeeds)("they also finish with failovers (seed %i)", async (seed) => {
    const run = await play(scenario, seed);
    expectOneHistory(run);
    expect(run.server.failovers).toBeGreaterThan(0);
  });
});

test("a seed repeats its run", async () => {
  const scenario = { ...failing, cleanUp: "purge", writesPerClient: 10 } as const;
  const [first, second] = [await play(scenario, firstSeed), await play(scenario, firstSeed)];
  expect(second.server.bucket.requests).toEqual(first.server.bucket.requests);
});
