import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { conformance } from "../src/vitest/index.ts";
import { fakeSubject } from "./support/fake-backend.ts";
import { runVitest, type TestResult } from "./support/run-vitest.ts";

describe("the suite under vitest", () => {
  let output = "";
  let results: readonly TestResult[] = [];
  const resultOf = (id: string) => results.find(({ title }) => title.split(" ")[0] === id);

  beforeAll(async () => {
    ({ output, results } = await runVitest(["suite.ts"]));
  });

  test("has one test for each requirement that applies, by profile", () => {
    const names = results
      .filter(({ title }) => !/^[SU]-/.test(title))
      .map(({ ancestorTitles, title }) => [...ancestorTitles, title].join(" > "));
    expect(names.toSorted()).toEqual([
      ...["T-1", "T-10", "T-2", "T-4", "T-5", "T-6", "T-7"].map(
        (id) => `fake > core > ${id} MUST title of ${id}`,
      ),
      "fake > knownFailures",
      "fake > watch > T-3 MUST title of T-3",
      "on a slow machine > core > T-11 MUST title of T-11",
    ]);
  });

  test.each([
    ["T-1", "passed"],
    ["T-2", "failed"],
    ["T-3", "skipped"],
    ["T-4", "skipped"],
    ["T-5", "failed"],
    ["T-6", "failed"],
    ["T-7", "failed"],
    ["T-10", "skipped"],
    ["T-11", "skipped"],
    ["knownFailures", "failed"],
    ["S-1", "failed"],
    ["S-2", "failed"],
    ["S-3", "skipped"],
    ["S-4", "skipped"],
    ["S-5", "skipped"],
    ["S-6", "skipped"],
    ["S-7", "passed"],
    ["U-2", "skipped"],
    ["U-3", "passed"],
  ])("%s is %s", (id, status) => {
    expect(resultOf(id)?.status).toBe(status);
  });

  test.each([
    ["T-2", "falls short (seed 7)"],
    ["T-5", "passes although listed in knownFailures: remove it"],
    ["T-6", "uncaught error: dropped"],
    ["T-7", "timed out after 200 ms without progress"],
    ["knownFailures", "knownFailures lists T-9, which is not a requirement: remove it"],
  ])("%s says: %s", (id, message) => {
    expect(resultOf(id)?.failureMessages.join("\n")).toContain(message);
  });

  test("without strict, lists what was required and not tested", () => {
    expect(output).toContain("for fake, although required:\n  T-3: cannot be seen from here\nTo");
    expect(output).not.toContain("Not tested for strict");
  });

  test("lists failed SHOULDs and warnings, which the default reporter would hide", () => {
    expect(output).toContain(
      "  failed S-6 SHOULD: falls short\n  warning S-7: after a network fault",
    );
  });

  test("says that the first store is opened before beforeAll, but not in a skipped block", () => {
    expect(output).toMatch(/too early: open\(\) failed: no server; .* before any beforeAll/);
    expect(output).not.toContain("opening a skipped block");
  });

  test("gives skips their reasons, and leaves nothing for vitest to find unhandled", () => {
    expect(output).toContain("cannot be seen from here");
    expect(output).toContain("known failure: the author knows");
    expect(output).toMatch(/inconclusive: timed out after [^\n]*; the machine is slow/);
    expect(output).toContain("failed, but does not affect the verdict: not yet");
    expect(output).not.toMatch(/Unhandled (?:Errors|Rejection)/);
  });
});

test("fake timers are refused, with what to do", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  expect(() => conformance(fakeSubject())).toThrow("call vi.useRealTimers() before it");
});
