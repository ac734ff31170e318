import assert from "node:assert/strict";
import { BackendError } from "@engenho/sdk";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { errorLine } from "../src/subject/error-line.ts";

const noPrototype = Object.assign(Object.create(null), { a: 1 }) as { a: number };

/** Returns what the function throws. */
function thrownBy(work: () => void): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  throw new Error("nothing was thrown");
}

describe("one line", () => {
  test("whatever was thrown", async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.anything(),
          fc.string().map((message) => new Error(message)),
        ),
        (thrown) => {
          const line = errorLine(thrown);
          expect(line).not.toMatch(/[\n\r]/);
          expect(line.length).toBeLessThanOrEqual(4_000);
        },
      ),
    );
  });

  test.each([
    ["the first of several", new Error("stuck\nwith more below"), "stuck"],
    [
      "an assertion with what it compared",
      thrownBy(() => assert.equal(1, 2)),
      "Expected values to be strictly equal: 1 !== 2",
    ],
    [
      "a wrapped error shows its root cause",
      new Error("fetch failed", { cause: new Error("ECONNREFUSED") }),
      "fetch failed (caused by: ECONNREFUSED)",
    ],
    [
      "a quoted cause is not repeated",
      new Error("get: EIO", { cause: new Error("EIO") }),
      "get: EIO",
    ],
    ["no colours", new Error("\u001b[31mred\u001b[39m"), "red"],
    ["the name where there is no message", new TypeError(), "TypeError"],
    ["a thrown text", "stuck", "'stuck'"],
    [
      "what a BackendError says, under another class",
      new Error("[not_found] mine: get Job a: there is no such resource"),
      "Error, not a BackendError: [not_found] mine: get Job a: there is no such resource",
    ],
    [
      "a BackendError as it is",
      new BackendError("not_found", "it is gone", { verb: "get" }),
      new BackendError("not_found", "it is gone", { verb: "get" }).message,
    ],
  ])("%s", (_, thrown, line) => {
    expect(errorLine(thrown)).toBe(line);
  });

  test.each([500, 50_000])("the cause at the end of %i characters is kept", (length) => {
    expect(errorLine(new Error(`${"x".repeat(length)}: the cause`))).toMatch(/x: the cause$/);
  });

  test("a failed property with its cause, counterexample and seed", async () => {
    const property = fc.property(fc.nat(), async (n) => assert.equal(n < 5, true));
    const thrown: unknown = await fc.assert(property, { seed: 42 }).catch((error) => error);
    expect(errorLine(thrown)).toMatch(
      /^Property failed after \d+ tests?: Expected values to be strictly equal: false !== true; counterexample \[5\]; fast-check \{ seed: 42, path: .*\}$/,
    );
  });

  test("a counterexample omits null prototypes", async () => {
    const property = fc.property(fc.record({ a: fc.constant(1) }), async () =>
      assert.fail("never"),
    );
    const checked = fc.assert(property, { seed: 42, examples: [[noPrototype]] });
    const thrown: unknown = await checked.catch((error) => error);
    expect(errorLine(thrown)).toContain('counterexample [{"a":1}]');
  });

  test("a counterexample with a schedule omits the schedule's lines", async () => {
    const property = fc.property(fc.nat(), fc.scheduler(), async (_, scheduler) => {
      void scheduler.schedule(Promise.resolve());
      await scheduler.waitIdle();
      assert.fail("never");
    });
    const thrown: unknown = await fc.assert(property, { seed: 42 }).catch((error) => error);
    expect(errorLine(thrown)).toContain("counterexample [0,a schedule]; fast-check {");
  });
});

test.for([
  new AggregateError([new Error("connect ECONNREFUSED")]),
  new Error("it failed", { cause: new AggregateError([new Error("connect ECONNREFUSED")]) }),
  new Error("ECONNREFUSED", { cause: Object.assign(new Error("none"), { message: undefined }) }),
  Object.assign(new Error("none"), { message: { code: "ECONNREFUSED" } }),
  { details: "x".repeat(80), code: "ECONNREFUSED" },
])("an error without a message of its own still shows its reason: %#", (error) => {
  expect(errorLine(error)).toContain("ECONNREFUSED");
});
