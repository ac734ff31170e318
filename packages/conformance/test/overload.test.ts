/** An overload excuses a timeout, but never a wrong answer that the check already has. */

import { BackendError, createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { assertProperty } from "../src/checks/assert-property.ts";
import { assertResolves, violate } from "../src/checks/assertions.ts";
import { runScenario } from "../src/checks/scenarios/run-scenario.ts";
import { sizedStep, type Step } from "../src/checks/scenarios/step.ts";
import type { Context } from "../src/stores/context.ts";
import { hitLimit } from "../src/stores/timing/result-timeout.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

const overloaded = { measureSlowness: () => "the machine is slow", repeatFailures: false };
const inMemory = fakeSubject({ open: () => createInMemoryBackend() });

/** A stress scenario gets its attempts at shrinking however slow they are. */
function shrinking(step: Step) {
  return async (context: Context) => {
    await runScenario({ ...context, isStress: true }, 0, [step]);
  };
}

/** Its `snapshot` always rejects. A call with options first blocks the process. */
function rejecting(error: () => Error) {
  return fakeSubject({
    open: async () =>
      wrapBackend(await createInMemoryBackend(), {
        async snapshot(options) {
          if (options) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 700);
          throw error();
        },
      }),
  });
}

const constraint = () => new Error("constraint failed");
const blocked = {};

test.for([
  ["the first form", 2],
  ["a shorter form", 1],
] as const)("a client's error fails a scenario if only %s was blocked", async ([, slowSize]) => {
  const step = sizedStep(2, async ({ backend }, _random, size) => {
    await backend.apply(
      "yaml",
      Buffer.from("{ apiVersion: v1, kind: Pod, metadata: { name: a } }"),
    );
    await assertResolves(backend.snapshot(size === slowSize ? blocked : undefined), "snapshot");
  });
  expect(await runOne(shrinking(step), rejecting(constraint), overloaded)).toMatchObject({
    status: "failed",
    message: expect.stringContaining("constraint failed"),
  });
});

test("a shared client may repeat its timeout in a new store, until a write succeeds", async () => {
  const step = sizedStep(2, async ({ backend }, _random, size) => {
    await assertResolves(backend.snapshot(size === 2 ? blocked : undefined), "snapshot");
  });
  const report = await runOne(
    shrinking(step),
    rejecting(() => new Error("timed out")),
    overloaded,
  );
  expect(report).toMatchObject({ status: "skipped", notJudged: true });
});

test.for([
  { status: "failed", when: "before", error: constraint },
  { status: "skipped", when: "after", error: constraint },
  { status: "skipped", when: "before", error: () => new BackendError("unavailable", "no reply") },
])("a check is $status for an error $when that of a blocked call (%#)", async (row) => {
  const check = async ({ backend }: Context) => {
    const fail = (options?: object) => backend.snapshot(options).catch((error: unknown) => error);
    if (row.when === "after") await fail(blocked);
    const error = await fail();
    if (row.when === "before") await fail(blocked);
    throw error;
  };
  const { status, message } = await runOne(check, rejecting(row.error), overloaded);
  expect(status, message).toBe(row.status);
});

test("a wrong answer stands if the check times out while it shrinks the scenario", async () => {
  const step = sizedStep(2, async (_scenario, _random, size) => {
    if (size === 2) violate("T-1", "wrong");
    await new Promise(() => {});
  });
  const report = await runOne(shrinking(step), inMemory, { ...overloaded, timeoutMs: 500 });
  expect(report).toMatchObject({ status: "failed", message: "wrong", life: "0:0x2" });
});

async function wrongAndThenSlow(): Promise<void> {
  let runs = 0;
  const holds = async () => (runs++ === 0 ? violate("T-1", "wrong") : hitLimit("no event", 1));
  await assertProperty<[string]>([fc.string({ minLength: 5 })], holds, { seed: 1, numRuns: 1 });
}

test("a wrong answer stands if a smaller input of its property times out", async () => {
  const report = await runOne(wrongAndThenSlow, inMemory, overloaded);
  expect(report).toMatchObject({ status: "failed", message: "wrong" });
});
