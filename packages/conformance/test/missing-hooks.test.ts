import { defaultCapabilities } from "@engenho/sdk";
import { expect, test } from "vitest";
import { requirements } from "../src/requirements/index.ts";
import type { Requirement } from "../src/requirements/requirement.ts";
import { missingHooks } from "../src/run/prepare/missing-hooks.ts";
import type { Subject } from "../src/subject/subject.ts";
import { wrapSubject } from "../src/subject/wrap-subject.ts";
import { fakeBackend, fakeSubject, runAll, requirement } from "./support/fake-backend.ts";

const never = (): Promise<never> => Promise.reject(new Error("not called in this test"));

function missing(members: Partial<Subject>, selected: readonly Requirement[]): string[] {
  const capabilities = { ...defaultCapabilities, durability: "process" as const };
  const prepared = { subject: fakeSubject(members), backend: "fake", capabilities };
  return missingHooks(prepared, selected).map(({ hook }) => hook);
}

test("lists each missing hook once", () => {
  const hooks = missing({}, requirements);
  expect(hooks).toContain("fail()");
  expect(new Set(hooks).size).toBe(hooks.length);
});

test("omits hooks that the subject has or that no selected requirement needs", () => {
  expect(missing({ fail: never }, requirements)).not.toContain("fail()");
  const others = requirements.filter(({ id }) => id === "CORE-001");
  expect(missing({}, others)).toEqual([]);
});

test("lists nothing for a subject with every hook", () => {
  const all: Partial<Subject> = {
    reopen: never,
    openPrevious: never,
    crash: never,
    cutPower: never,
    outside: never,
    fail: never,
    disconnect: never,
    compact: never,
    restart: never,
    steps: true,
    damage: { truncate: never, block: never, alter: never, outdate: never },
  };
  expect(missing(all, requirements)).toEqual([]);
});

test("the report names compact(), also if the requirement lacks a second hook", async () => {
  const needsBoth = requirement("T-2", () => {}, {
    appliesTo: (_, { compact, disconnect }) => compact !== undefined && disconnect !== undefined,
  });
  const capabilities = { ...defaultCapabilities, externalWrites: true };
  const subject = fakeSubject({ open: async () => fakeBackend({ capabilities }) });
  const { notJudged } = await runAll([requirement("T-1", () => {}), needsBoth], subject);
  expect(notJudged).toEqual([
    expect.stringContaining("disconnect()"),
    expect.stringContaining("compact()"),
  ]);
});

test("a check reaches compact() through a wrapped subject", async () => {
  let calls = 0;
  const subject = wrapSubject(fakeSubject({ compact: async () => void calls++ }), (same) => same);
  await runAll([requirement("T-1", (context) => context.compact?.())], subject);
  expect(calls).toBe(1);
});

test("a cutPower that is the same function as crash does not test power loss", async () => {
  const crash = async () => fakeBackend();
  const powerLoss = requirement("T-1", async (context) => void (await context.cutPower()));
  const subject = fakeSubject({ crash, cutPower: crash });
  const report = await runAll([powerLoss], subject);
  expect(report.requirements).toMatchObject([{ status: "skipped" }]);
  expect(report.notJudged).toEqual([expect.stringContaining("differs from crash()")]);
  const wrapped = await runAll(
    [powerLoss],
    wrapSubject(subject, (same) => same),
  );
  expect(wrapped.requirements).toMatchObject([{ status: "skipped" }]);
});

test("a store that lives in its handle is not asked for hooks into a system", () => {
  const prepared = { subject: fakeSubject({ reopen: never }), backend: "fake" };
  expect(missingHooks({ ...prepared, capabilities: defaultCapabilities }, requirements)).toEqual(
    [],
  );
});
