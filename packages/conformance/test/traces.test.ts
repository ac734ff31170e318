/** A failure's trace shows the calls and lifecycle events that led to it. */

import { describe, expect, test } from "vitest";
import { assertEqual } from "../src/checks/assertions.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import { requirements } from "../src/index.ts";
import { mutants } from "../mutants/index.ts";
import { durableMemory } from "../mutants/subjects/durable-memory.ts";
import type { RequirementReport } from "../src/verdict/report.ts";
import { traceLines } from "../src/report/trace-lines.ts";
import { assertState, stateOf } from "../src/requirements/durability/store-state.ts";
import { requirement, runAll } from "./support/fake-backend.ts";

/** The result of one requirement on a mutant. Default: the requirement that it was written for. */
async function resultOf(mutantId: string, requirementId?: string): Promise<RequirementReport> {
  const mutant = mutants.find(({ id }) => id === mutantId);
  if (mutant === undefined) throw new Error(`there is no mutant ${mutantId}`);
  const chosen = requirements.filter(({ id }) => id === (requirementId ?? mutant.breaks[0]));
  const subject = mutant.make(() => {});
  const report = await runAll(chosen, subject, { seed: 1, timeoutMs: 20_000 });
  return report.requirements[0] as RequirementReport;
}

async function traceOf(check: Parameters<typeof requirement>[1]): Promise<string[]> {
  const report = await runAll([requirement("T-1", check)], durableMemory());
  return traceLines(report.requirements[0] as RequirementReport);
}

test.each([
  ["refused-deletes-stored", /delete\(.*ifRevision: "never" \}\) → rejected with "conflict"/],
  ["others-end-watches", /subject\.reopen\(\).* → rejected with "locked"/],
  ["theirs-not-in-snapshots", /snapshot\(\) → .*\n[^]*subject\.outside\.put\(/],
  ["refused-restores-stored", /restore\(.*rejected with "corrupt".*\n(.*\n){2}.*subject\.crash/],
  ["delete-carried-out-late", /… \d+ more steps/],
  ["stored-in-place", /subject\.crash\(\) during #\d+ apply/],
  ["watch-modified-twice", /watch \d+ delivered modified .*← wrong/],
  ["list-shared-in-flight", /list\(.*\(in flight until #\d+\) +← wrong/],
  ["stored-joined-by-slash", /also written, and is equal if the fields are joined with "\/"/],
])("the trace of %s shows its cause", async (id, cause) => {
  expect(traceLines(await resultOf(id)).join("\n")).toMatch(cause);
});

test.for(["get-shared-in-flight", "reads-from-replicas"])(
  "the timeline of %s has the numbers, handles, revisions and wrong call of its trace",
  async (id) => {
    const result = await resultOf(id);
    const { timeline = [], calls = [] } = result;
    expect(timeline.length).toBeGreaterThan(1);
    expect(traceLines(result).slice(0, timeline.length)).toEqual(timeline);
    expect(timeline.filter((row) => row.endsWith("← wrong"))).toEqual([
      expect.stringContaining(" get "),
    ]);
    for (const row of timeline) {
      const [, name, verb] = /^(#\d+ h\d).* ├─+┤ +(\w+)/.exec(row) ?? [];
      const call = calls.find(({ text }) => text.startsWith(`${name}.${verb}(`))?.text;
      expect(call, row).toContain(/ revision "[^"]+"/.exec(row)?.[0] ?? "");
      expect(call?.endsWith("← wrong")).toBe(row.endsWith("← wrong"));
    }
  },
);

test("a precondition requirement does not report the violation of another", async () => {
  expect((await resultOf("create-replaces", "CORE-045")).status).toBe("failed");
  expect((await resultOf("create-replaces", "CORE-044")).status).toBe("passed");
  expect((await resultOf("create-replaces", "CORE-046")).status).toBe("passed");
  expect((await resultOf("delete-forgets-options", "CORE-045")).status).toBe("passed");
});

describe("the calls of a trace", () => {
  test("are few for a long history, and include the writes of the resource in question", async () => {
    const lines = await traceOf(async ({ backend }) => {
      for (let i = 0; i < 500; i++) await applyNamed(backend, `r-${i}`);
      assertEqual(1, 2, "ConfigMap default/r-25");
    });
    expect(lines.length).toBeLessThan(30);
    expect(lines.filter((line) => line.includes("default/r-25,"))).toHaveLength(1);
    expect(lines).toContain("… 24 × apply");
  });

  test("end at the failure, even if the check goes on to use another store", async () => {
    const lines = await traceOf(async (context) => {
      try {
        await applyNamed(context.backend, "before");
        assertEqual(1, 2, "something");
      } finally {
        await applyNamed(context.backend, "after");
        await applyNamed((await context.openAnother()).backend, "elsewhere");
      }
    });
    expect(lines).toHaveLength(2);
    expect(lines[1]).toContain("default/before");
  });

  test("are those of the store whose result is wrong, even if another was used since", async () => {
    const lines = await traceOf(async (context) => {
      const image = await context.crash();
      const state = await stateOf(image, "in the image");
      await applyNamed(context.backend, "later");
      assertState(state, [new Map([["a", "1"]])], "the image");
    });
    expect(lines.join("\n")).toMatch(/subject\.crash\(\)[^]*h2\.list\(.*← wrong/);
  });

  test("never contain the values of a valid manifest", async () => {
    const lines = await traceOf(async ({ backend }) => {
      const manifest = {
        apiVersion: "v1",
        kind: "Secret",
        data: { a: "hunter2" },
        metadata: { name: "s" },
      };
      const { ref } = await backend.apply("json", Buffer.from(JSON.stringify(manifest)));
      await backend.get(ref, "json");
      assertEqual(1, 2, "something");
    });
    expect(lines).toHaveLength(3);
    expect(lines.join("\n")).not.toContain("hunter2");
  });
});
