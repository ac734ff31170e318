/** The verdict follows from recorded facts, in whatever order they arrive. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { requirements } from "../src/requirements/index.ts";
import { type Attempt, failuresIn, type Problem, stoppedAttempt } from "../src/verdict/attempt.ts";
import type { Failure } from "../src/verdict/causes.ts";
import { judge } from "../src/verdict/judge.ts";
import { outcomeOf } from "../src/verdict/outcome.ts";
import type { RequirementReport } from "../src/verdict/report.ts";
import { judgeRun } from "../src/verdict/verdict.ts";
import { requirement, runAll } from "./support/fake-backend.ts";

const wrong = (violates?: string): Problem => ({
  failureKind: "assertion",
  message: "wrong",
  ...(violates !== undefined && { violates }),
});
const hang: Problem = { failureKind: "timeout", origin: "timeout", message: "hangs" };
const excused: Problem = { ...hang, excuse: "the machine is slow" };

const first = (...problems: Problem[]): Attempt => ({ problems });
const repeat = (...problems: Problem[]): Attempt => ({ problems, isRepeat: true });
const leftOut = (why: "no-hook" | "not-applicable"): Attempt => ({
  problems: [],
  part: 1,
  leftOut: { why, reason: why },
});

type Facts = readonly (readonly [id: string, attempts: readonly Attempt[]])[];

function judgeAll(facts: Facts, listed: string[] = [], flaky: string[] = []): RequirementReport[] {
  const described = (id: string) => ({ id, level: "MUST", profile: "core", title: id }) as const;
  const failures = facts.flatMap(([id, attempts]) =>
    failuresIn(attempts).map((problem): Failure => ({ ...described(id), ...problem })),
  );
  const reasons = new Map([...listed, ...flaky].map((id) => [id, "known"]));
  const accepted = { reasons, flaky, failures, suite: requirements, isQuick: false };
  return facts.map(([id, attempts]) => judge(described(id), attempts, accepted).report);
}

test.each([
  ["no problem", "passed", [first()]],
  ["a wrong answer", "failed", [first(wrong())]],
  ["a wrong answer that passes alone", "failed", [first(wrong()), repeat()]],
  ["a hang without an excuse", "failed", [first(hang), repeat(excused)]],
  ["an excuse and then a pass", "passed", [first(excused), repeat()]],
  ["an excuse and then a hang", "failed", [first(excused), repeat(hang)]],
  ["an excuse twice", "inconclusive", [first(excused), repeat(excused)]],
  [
    "an excuse whose repeat was stopped",
    "inconclusive",
    [first(excused), { ...repeat(), ...stoppedAttempt }],
  ],
  ["an excuse beside a wrong answer", "failed", [first(excused, wrong()), repeat()]],
  ["a missing hook in one part", "skipped", [first(), leftOut("no-hook")]],
  ["one part that does not apply", "passed", [first(), leftOut("not-applicable")]],
  ["no part that applies", "not-applicable", [leftOut("not-applicable")]],
  ["a stopped part", "not-run", [first(), { ...stoppedAttempt, part: 1 }]],
  ["a stopped part beside a failure", "failed", [stoppedAttempt, { ...first(hang), part: 1 }]],
])("%s is %s", (_, outcome, attempts) => {
  expect(judgeAll([["T-1", attempts]]).map(outcomeOf)).toEqual([outcome]);
});

test.each([
  ["cites it", "known-failure", "CORE-050", [wrong("CORE-082")]],
  ["relies on it", "known-failure", "CONC-013", [wrong()]],
  ["relies on it, but cites another rule", "failed", "CONC-013", [wrong("CORE-043")]],
  ["relies on it, but hangs", "failed", "CONC-013", [hang]],
  ["does not rely on it", "failed", "CORE-050", [wrong()]],
  ["cites it in only one case", "failed", "CORE-050", [wrong("CORE-082"), wrong("CORE-072")]],
  [
    "cites it, and has an excuse in another case",
    "inconclusive",
    "CORE-050",
    [wrong("CORE-082"), excused],
  ],
])("with a known bug, a check that %s is %s", (_, outcome, id, problems) => {
  const facts: Facts = [
    ["CORE-082", [first(wrong("CORE-082"))]],
    [id, [first(...problems)]],
  ];
  expect(judgeAll(facts, ["CORE-082"]).map(outcomeOf)).toEqual(["known-failure", outcome]);
});

test("a known failure does not hide that another part was stopped", () => {
  const facts: Facts = [["T-2", [first(wrong("T-1")), { ...stoppedAttempt, part: 1 }]]];
  expect(judgeAll(facts, ["T-1"]).map(outcomeOf)).toEqual(["not-run"]);
});

test("only a flaky entry may pass", () => {
  const facts: Facts = [
    ["T-1", [first()]],
    ["T-2", [first()]],
    ["T-3", [first(wrong())]],
  ];
  expect(judgeAll(facts, ["T-1"], ["T-2", "T-3"]).map(outcomeOf)).toEqual([
    "failed",
    "passed",
    "known-failure",
  ]);
});

test("no order of results, attempts or entries changes a status or the exit status", async () => {
  const subject = await runAll([requirement("T-1", () => {})]);
  const ids = ["CORE-043", "CORE-082", "EXT-008", "CONC-013", "CONC-017"];
  const problems = fc.array(fc.constantFrom(hang, excused, wrong(), ...ids.map(wrong)), {
    maxLength: 1,
  });
  const attempts = fc
    .tuple(problems, problems, problems)
    .map(([one, again, other]) => [
      first(...one),
      repeat(...again),
      { ...first(...other), part: 1 },
    ]);
  const allFacts = fc.tuple(...ids.map((id) => fc.tuple(fc.constant(id), attempts)));
  const verdict = (results: RequirementReport[]) => ({
    outcomes: Object.fromEntries(results.map((each) => [each.id, outcomeOf(each)])),
    ...judgeRun({ subjects: [{ ...subject, requirements: results }], acceptsKnownFailures: true }),
  });
  await fc.assert(
    fc.property(allFacts, fc.subarray(ids), fc.gen(), (facts, listed, generate) => {
      const shuffle = <T>(items: T[]): T[] =>
        generate(() => fc.shuffledSubarray(items, { minLength: items.length }));
      const shuffled: Facts = shuffle(facts).map(([id, own]) => [id, shuffle(own)]);
      expect(verdict(judgeAll(shuffled, shuffle(listed)))).toEqual(
        verdict(judgeAll(facts, listed)),
      );
    }),
    { seed: Number(process.env["SEED"] ?? 1), numRuns: 1_000 },
  );
});
