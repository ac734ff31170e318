/** What a sweep tries, and how its results are judged. */

import { BackendError } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { rejection } from "../src/checks/assertions.ts";
import { retryUntilRecovered } from "../src/checks/outages.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import { type CheckContext, requirements } from "../src/index.ts";
import { remoteObjects } from "../mutants/subjects/remote/layers.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { Random } from "../src/checks/scenarios/random.ts";
import * as calls from "../src/checks/sweep/calls.ts";
import { type Extent, planTrials } from "../src/checks/sweep/plan.ts";
import { type OpenWrite, PossibleState } from "../src/checks/sweep/possible-state.ts";
import type { Trial } from "../src/checks/sweep/trial.ts";
import { requirement, runAll } from "./support/fake-backend.ts";

describe.each(Object.values(calls).filter((each) => typeof each === "object"))(
  "the plan for $text",
  (call) => {
    const plan = (extent: Extent): Trial[] =>
      planTrials({
        call,
        extent,
        size: "small",
        messages: { request: 5, reply: 5 },
        random: new Random(Number(process.env["SEED"])),
      });
    const kindOf = ({ direction, arrives, ending }: Trial): string =>
      [
        direction,
        arrives === "nothing" || arrives === "everything" ? arrives : "part",
        ending,
      ].join();
    const kinds = 2 * 3 * 4;

    test("has every kind of fault by default", () => {
      expect(new Set(plan("default").map(kindOf)).size).toBe(kinds);
    });

    test("has each of them at every message at full size", () => {
      expect(new Set(plan("full").map((each) => kindOf(each) + each.message)).size).toBe(5 * kinds);
    });
  },
);

test("a default run cuts each reply to a reconnect at several places", () => {
  const trials = planTrials({
    call: calls.reconnect,
    extent: "default",
    size: "small",
    messages: { request: 0, reply: 5 },
    random: new Random(1),
  }).filter(({ ending }) => ending === "cut");
  for (const part of ["half", "some records", "all but the end"]) {
    const hit = trials.filter(({ arrives }) => arrives === part).map(({ message }) => message);
    expect(new Set(hit).size, part).toBe(5);
  }
});

describe("a write that is still open when another one is acknowledged", () => {
  function overtaken(isConditional: boolean): { state: PossibleState; first: OpenWrite } {
    const state = new PossibleState();
    const first = { values: new Map([["a", "first"]]), isConditional };
    const second = { values: new Map([["a", "second"]]), isConditional: false };
    state.begin(first);
    state.begin(second);
    state.acknowledge(second);
    return { state, first };
  }

  test("may take effect later if it has no precondition", () => {
    const { state, first } = overtaken(false);
    expect(state.contradiction(first.values)).toBeUndefined();
  });

  test("comes first if it has one, even if it resolves last", () => {
    const { state, first } = overtaken(true);
    state.acknowledge(first);
    expect(state.contradiction(first.values)).toBe('"a" as first instead of second');
  });
});

async function breakConnection(context: CheckContext): Promise<void> {
  const reconnect = await context.disconnect?.();
  await reconnect?.();
}

test.each([
  ["corrupt", "failed", 0],
  ["internal", "passed", 1],
  ["unavailable", "passed", 0],
])("a check that ignores %s after a network fault has %s", async (code, status, notes) => {
  const commit = (): Promise<never> => Promise.reject(new BackendError(code, "it broke"));
  const check = requirement("T-1", async (context) => {
    await breakConnection(context);
    await rejection(applyNamed(context.backend, "a"));
  });
  const [result] = (
    await runAll(
      [check],
      remoteSubject({}, () => ({ commit })),
    )
  ).requirements;
  expect(result?.status).toBe(status);
  expect(result?.notes ?? []).toHaveLength(notes);
});

test("a reload is noted unless a fault explains it", async () => {
  const write = async ({ backend }: CheckContext): Promise<void> => {
    await retryUntilRecovered("no write succeeded", () => applyNamed(backend, "a"));
  };
  const suite = [
    requirement("T-1", write),
    requirement("T-2", (context) => breakConnection(context).then(() => write(context))),
  ];
  const report = await runAll(
    suite,
    remoteSubject({}, () => ({ hasGap: () => true })),
  );
  expect(report.requirements.map(({ status, notes }) => [status, notes])).toEqual([
    ["passed", [expect.stringContaining("the log has a gap")]],
    ["passed", undefined],
  ]);
});

test("an object store passes although its requests are sent again", async () => {
  const ids = ["CORE-123", "CONC-014"];
  const subject = remoteObjects(() => ({}))(() => {});
  const report = await runAll(requirements, subject, { ids, full: false });
  expect(report.requirements.map(({ status, message }) => message ?? status)).toEqual([
    "passed",
    "passed",
  ]);
});

test("an exclusive handle that never reconnects is reopened, with a note", async () => {
  const subject = remoteSubject({ isExclusive: true, hasEndpoint: true }, (inner) => {
    const only = inner.connection();
    return { connection: () => only };
  });
  const report = await runAll(requirements, subject, { ids: ["CORE-121"], thoroughSeconds: 1 });
  expect(report.requirements).toMatchObject([
    { status: "passed", notes: [expect.stringContaining("so it was reopened")] },
  ]);
});
