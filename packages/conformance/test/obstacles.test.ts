/** A server's refusal stops the run, and excuses nothing that is the backend's fault. */

import { BackendError, type PluginTesting, type StoreBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { fail } from "../src/checks/assertions.ts";
import { pluginSubject, type Requirement, runSuite, wrapSubject } from "../src/index.ts";
import type { RunOptions } from "../src/run/run-options.ts";
import type { Context } from "../src/stores/context.ts";
import { outcomeOf } from "../src/verdict/outcome.ts";
import { fakeBackend, requirement } from "./support/fake-backend.ts";

type Hook = NonNullable<PluginTesting["obstacle"]>;

const cause = Object.assign(new Error("too many"), { code: 1040 });
const refusal = new BackendError("unavailable", "refused", { cause });
const open = vi.fn<() => Promise<StoreBackend>>(async () =>
  fakeBackend({ snapshot: () => Promise.reject(refusal) }),
);
const refused = async ({ backend }: Context) => void (await backend.snapshot());
const excusesAll: Hook = async (_, { stage }) => (stage === "failure" ? "a limit" : undefined);

async function run(obstacle: Hook, suite: readonly Requirement[], options: RunOptions = {}) {
  const testing: PluginTesting = { scratch: (_, name) => name, destroy: async () => {}, obstacle };
  const subject = await pluginSubject(
    { version: 1, parse: (key) => ({ key, open }), testing },
    "t:",
  );
  const wrapped = wrapSubject(subject, (backend) => backend);
  const report = await runSuite([wrapped], suite, { concurrency: 1, ...options });
  return { ...report, outcomes: report.subjects[0]?.requirements.map(outcomeOf) };
}

function leak(): void {
  const timer = setInterval(() => {}, 60_000);
  onTestFinished(() => clearInterval(timer));
}

test("a missing right ends the run before any store is opened", async () => {
  open.mockClear();
  await expect(run(async () => "no right", [requirement("T-1", refused)])).rejects.toThrow(
    "t: no right",
  );
  expect(open).not.toHaveBeenCalled();
});

test.for([
  ["thrown", refused],
  ["quoted", (context: Context) => refused(context).catch((error: Error) => fail(error.message))],
] as const)(
  "a refusal that is %s stops the run, and a wrong answer still fails",
  async ([, check]) => {
    const hook = vi.fn<Hook>(excusesAll);
    const suite = [requirement("T-1", () => fail("a bug")), requirement("T-2", check)];
    expect(await run(hook, suite)).toMatchObject({
      outcomes: ["failed", "not-run"],
      error: "t: a limit",
      exitStatus: 2,
    });
    expect(hook.mock.lastCall?.[1].errors).toMatchObject([
      { code: "unavailable" },
      { code: "1040" },
    ]);
  },
);

test("nothing is excused after a leak, or beside one", async () => {
  const after = [requirement("T-1", leak), requirement("T-2", refused)];
  expect(await run(excusesAll, after)).toMatchObject({
    outcomes: ["failed", "failed"],
    exitStatus: 1,
  });
  const beside = requirement("T-1", (context) => refused(context).finally(leak));
  expect(await run(excusesAll, [beside])).toMatchObject({ exitStatus: 1 });
});

test("a hook that rejects excuses nothing, and its input stays out of the report", async () => {
  const report = await run(() => Promise.reject(cause), [requirement("T-1", refused)]);
  expect(report.exitStatus).toBe(1);
  expect(report.subjects[0]?.requirements[0]).not.toHaveProperty("errors");
});

test("a failure that the run accepts does not stop it", async () => {
  const suite = [requirement("T-1", () => {}), requirement("T-2", refused, { level: "SHOULD" })];
  expect(await run(excusesAll, suite)).toMatchObject({ exitStatus: 0 });
  const known = { knownFailures: { "T-1": "a quota" } };
  expect(await run(excusesAll, [requirement("T-1", refused)], known)).toMatchObject({
    exitStatus: 0,
  });
});

test("checks that do not fit together take turns, and one that does not fit alone stops the run", async () => {
  const hook = vi.fn<Hook>(async (_, { bytes }) => (bytes > 1e6 ? "full" : undefined));
  const suite = [
    requirement("T-1", () => {}),
    requirement("T-2", () => {}),
    requirement("T-3", () => {}, { megabytes: 24 }),
  ];
  const report = await run(hook, suite, { quick: true, concurrency: 3 });
  expect(report).toMatchObject({ outcomes: ["passed", "passed", "not-run"], exitStatus: 2 });
  expect(hook.mock.calls.map(([, { bytes }]) => bytes)).toContain(2e6);
});

test("a long check is stopped when the room runs out", async () => {
  let answer: string | undefined;
  const fill = async () => {
    answer = "full";
    await new Promise(() => {});
  };
  const report = await run(async () => answer, [requirement("T-1", fill, { isBroad: true })]);
  expect(report).toMatchObject({ outcomes: ["not-run"], error: "t: full" });
});
