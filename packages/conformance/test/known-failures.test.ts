/** A known failure hides no other bug, and does not depend on which check ends first. */

import { setTimeout as sleep } from "node:timers/promises";
import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { violate } from "../src/checks/assertions.ts";
import { fingerprintOf } from "../src/checks/error-fingerprint.ts";
import { stressScenarios } from "../src/checks/scenarios/index.ts";
import { sizedStep, step } from "../src/checks/scenarios/step.ts";
import { requirements, type Subject, wrapSubject } from "../src/index.ts";
import { coreMust } from "../src/requirements/chapters.ts";
import { oneLineBugs } from "./support/one-line-bugs.ts";
import { fakeSubject, requirement, runAll, runOne } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";
import { withLimits } from "./support/with-limits.ts";

const subject = fakeSubject({ open: () => createInMemoryBackend() });
const known = requirement("T-1", () => violate("T-1", "the known bug"));
const knownFailures = { "T-1": "accepted" };

test.each([
  ["T-1", "known-failure"],
  ["T-9", "failed"],
])("after a known failure, a scenario that violates %s makes the check %s", async (id, status) => {
  const scripts = ["T-1", id].map((each) => [step(async () => violate(each, "wrong"))]);
  const stress = requirement("T-2", stressScenarios({ scripts, stepPool: [] }));
  const report = await runAll([known, stress], subject, { knownFailures });
  expect(report.requirements[1]).toMatchObject({ status, violates: id });
});

test("--bail waits for the check that shows a failure to be known", async () => {
  const suite = [
    known,
    requirement("T-2", () => violate("T-3", "wrong")),
    requirement("T-3", () => sleep(100).then(() => violate("T-1", "wrong"))),
  ];
  const report = await runAll(suite, subject, { knownFailures, bail: true });
  expect(report.requirements.map(({ status }) => status)).toEqual(suite.map(() => "known-failure"));
});

test("shrinking does not turn one bug into another", async () => {
  const failing = sizedStep(8, async (_scenario, _random, size) =>
    violate(size > 2 ? "T-8" : "T-9", `wrong at ${size}`),
  );
  const report = await runOne(stressScenarios({ scripts: [[failing]], stepPool: [] }), subject);
  expect(report).toMatchObject({ violates: "T-8", message: "wrong at 3" });
});

test("a failure whose shorter form shows the known bug is known", async () => {
  const failing = sizedStep(8, async (_scenario, _random, size) =>
    violate(size > 2 ? "T-8" : "T-1", "wrong"),
  );
  const stress = requirement("T-2", stressScenarios({ scripts: [[failing]], stepPool: [] }));
  const report = await runAll([known, stress], subject, { knownFailures });
  expect(report.requirements[1]).toMatchObject({ status: "known-failure", violates: "T-8" });
});

test("the summary names the ids to accept, and --known-flaky accepts a pass too", async () => {
  const args = ["test/fixtures/ignores-revision.ts", "--filter", "/CORE-0(01|50|82)/"];
  const { stdout } = await runCommand([...args, "--timeout", "45"]);
  expect(stdout).toContain("add: --known-failure CORE-082\n");
  expect(stdout).toContain("revision.ts --timeout 45 --filter");
  expect(await runCommand([...args, "--known-flaky", "CORE-001,CORE-082"])).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/cut short by known failures.*CORE-082/),
  });
});

/** Skips the precondition of an apply while another with the same revision is in flight. */
function withRace(inner: StoreBackend): StoreBackend {
  const checked = new Set<string | undefined>();
  return wrapBackend(inner, {
    apply(format, body, options) {
      const revision = options?.ifRevision;
      if (revision !== "absent" && checked.has(revision)) return inner.apply(format, body);
      checked.add(revision);
      return inner.apply(format, body, options).finally(() => checked.delete(revision));
    },
  });
}

test.each([
  ["covers its own races", (inner: StoreBackend) => inner, false],
  ["does not cover a race between applies", withRace, true],
])("a known bug of delete %s", async (_, wrap, fails) => {
  const report = await runAll(requirements, wrapSubject(oneLineBugs["CORE-082"] as Subject, wrap), {
    ids: ["CORE-054", "CORE-082", "CONC-004"],
    knownFailures: { "CORE-082": "accepted" },
  });
  expect(report.requirements.some(({ status }) => status === "failed")).toBe(fails);
});

// Vitest's `maxConcurrency` counts tests, so it cannot limit the parts of one.
test("outside the command, known failures do not make one check's scenarios overlap", async () => {
  const events: string[] = [];
  const slow = step(async () => {
    events.push("start");
    await sleep(50);
    events.push("end");
  });
  const check = stressScenarios({ scripts: [[slow], [slow]], stepPool: [] });
  // Unlike `requirement`, this keeps the check's `parts`.
  const stress = coreMust({ id: "T-2", title: "two scenarios", why: "a test", check });
  await runAll([known, stress], subject, { knownFailures });
  expect(events).toEqual(["start", "end", "start", "end"]);
});

const largeEnvelopes = "length(envelope) <= 1000000";

test.each([
  ["covers the same error in another check", [largeEnvelopes], "passed"],
  ["does not cover another error of that line", [largeEnvelopes, "length(key) <= 255"], "failed"],
])("a known error of a client %s", async (_, constraints, longKeys) => {
  const report = await runAll(requirements, withLimits(constraints), {
    ids: ["CORE-013", "CORE-030", "CORE-117"],
    knownFailures: { "CORE-013": "accepted" },
  });
  const statuses = Object.fromEntries(report.requirements.map(({ id, status }) => [id, status]));
  const reasons = report.requirements.map(({ id, message = "" }) => `${id}: ${message}`);
  expect(statuses, reasons.join("\n")).toEqual({
    "CORE-013": "known-failure",
    "CORE-030": longKeys,
    "CORE-117": "known-failure",
  });
});

function fingerprintFor(name: string, message: string, code?: string): string {
  const ref = { kind: "ConfigMap", namespace: "default", name };
  return fingerprintOf(Object.assign(new Error(message), { code }), ref);
}

test.each<(name: string, count: number) => string>([
  (name, count) => `value of ${count} bytes is too large for ${name}`,
  (name) => `cannot store ConfigMap/default/${name}: no space`,
  (name) => `Duplicate entry '${name}' for key 'PRIMARY'`,
  (name, count) => `HTTP 413: ${JSON.stringify({ error: `"${name}" is too long`, count })}`,
  (_, count) => `violates check constraint "conformance_${count}af_size_check"`,
])("one error has one fingerprint, whatever its keys and numbers (%#)", (messageOf) => {
  const names = ["web", "large", "a", "size-200", "it's a name"];
  const all = names.map((name, index) => fingerprintFor(name, messageOf(name, 17 * index)));
  expect(new Set(all).size).toBe(1);
});

test("errors differ by their words, their columns and their codes", () => {
  const all = [
    fingerprintFor("web", "Data too long for column 'name' at row 1"),
    fingerprintFor("web", "Data too long for column 'envelope' at row 1"),
    fingerprintFor("web", "the query failed", "22001"),
    fingerprintFor("web", "the query failed", "23514"),
    fingerprintFor("web", 'HTTP 400: {"error":"value too large"}'),
    fingerprintFor("web", 'HTTP 400: {"error":"illegal key"}'),
    fingerprintFor("web", "Request failed with status code 413"),
    fingerprintFor("web", "Request failed with status code 409"),
    fingerprintOf(Object.assign(new Error("failed"), { status: 413 })),
    fingerprintOf(Object.assign(new Error("failed"), { status: 400 })),
  ];
  expect(new Set(all).size).toBe(all.length);
});
