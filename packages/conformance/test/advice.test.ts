/** The exit status and the first lines of the summary, for mistakes that authors make. */

import { expect, test } from "vitest";
import { createPaint } from "../src/cli/paint.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { requirements, runSuite, type Subject } from "../src/index.ts";
import { renderReport } from "../src/report/formats.ts";
import type { Requirement } from "../src/requirements/requirement.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import type { RunOptions } from "../src/run/run-options.ts";
import { hitLimit } from "../src/stores/timing/result-timeout.ts";
import { errorLine } from "../src/subject/error-line.ts";
import { judgeRun } from "../src/verdict/verdict.ts";
import { requirement } from "./support/fake-backend.ts";
import { durable, mistakes, onOneConnection } from "./support/mistakes.ts";

async function run(
  subject: Subject,
  options: RunOptions,
  suite: readonly Requirement[] = requirements,
) {
  const report = await runSuite([subject], suite, {
    quick: true,
    repeatFailures: false,
    measureSlowness: () => undefined,
    ...options,
  });
  const lines = summaryLines(report, { paint: createPaint(false), reportPath: undefined });
  const text = lines
    .slice(2)
    .map((line) => line.trim())
    .join("\n");
  return { report, status: judgeRun(report).exitStatus, text };
}

const copyAdvice = "or your `copy` hook did not copy the whole store at one instant";

test("a mistake has the sentence that it violates, and only the id of the check", async () => {
  const { report, status, text } = await run(mistakes.idleRemove(), { ids: ["CORE-119"] });
  expect(status).toBe(1);
  expect(text).toMatch(
    /^failed `load` returned .*\n(#.*\n){3}violates CORE-107: .*\nfound by CORE-119\n/,
  );
  const page = renderReport(report, "html")["conformance.html"] ?? "";
  const section = /<h2 id="failures">.*?<\/section>/s.exec(page)?.[0];
  for (const each of [text, section, renderReport(report, "markdown")["conformance.md"]]) {
    expect(each).toContain("omits what was removed");
    expect(each).not.toMatch(/\.temp|the driver still returns it/);
  }
});

test("an error does not get the sentence of the check that met it", async () => {
  const { status, text } = await run(mistakes.emptyReplaceAll(), { ids: ["CORE-025"] });
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `replaceAll` threw .*\n#1 .*\nfound by CORE-025\n/);
});

test("a race does not get the sentence about crashes", async () => {
  const options = { ids: ["CONC-012"], life: "3:0x1,5x24" };
  const { status, text } = await run(mistakes.removeWithoutMutex(), options);
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `load` returned .*`remove` should have removed it\n/);
  expect(text).not.toContain("CORE-102");
});

test("a failure that needs the copy mentions the hook", async () => {
  const { status, text } = await run(mistakes.emptyCopy(), { ids: ["CORE-102"] });
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `load` did not return /);
  expect(text).toContain(copyAdvice);
});

test("a failure that needs no copy blames neither the hook nor the crash", async () => {
  const { text } = await run(
    durable(() => ({ async put() {} })),
    { ids: ["CORE-102"] },
  );
  expect(text).toContain("violates CORE-100");
  expect(text).not.toContain(copyAdvice);
});

test("only a wait without errors gets the advice to wait longer", async () => {
  const check = requirement("T-1", async (context) => {
    context.recordFault("the reply is lost");
    const result = await applyNamed(context.backend, "a").then(() => "no event", errorLine);
    hitLimit(result, 1);
  });
  const throwing = durable(() => ({ put: () => Promise.reject(new Error("no session")) }));
  expect((await run(throwing, {}, [check])).text).not.toContain("raise --timeout");
  expect(
    (
      await run(
        durable(() => ({})),
        {},
        [check],
      )
    ).text,
  ).toContain("raise --timeout");
});

// These only wait, so they share their time.
test.concurrent("a call that ignores its signal is named after a network fault", async () => {
  await using subject = await onOneConnection();
  // After a shorter wait, the suite would repeat the scenario to shrink it.
  const { status, text } = await run(subject, { ids: ["EXT-019"], timeoutMs: 16_000 });
  // EXT-019 is a SHOULD.
  expect(status).toBe(0);
  expect(text).toMatch(
    /^failed `(get|list)`.* did not settle after its signal was aborted: close that connection\n/,
  );
  expect(text).toMatch(/all connections go silent.*still pending/s);
  expect(text).not.toMatch(/--timeout|`sync`/);
});

test.concurrent("a call without a signal is named after a network fault", async () => {
  const check = requirement("T-1", async (context) => {
    context.recordFault("the reply is lost");
    await applyNamed(context.backend, "a");
  });
  const subject = durable(() => ({ put: () => new Promise(() => {}) }));
  const { status, text } = await run(subject, { timeoutMs: 2_000 }, [check]);
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `put` of .* did not settle\n/);
});

test.concurrent("a call that hangs in the first open is named", async () => {
  await expect(run(mistakes.hungGet(), { timeoutMs: 2_000 })).rejects.toThrow(
    '`get` of "engenho-format" did not settle',
  );
});

test.concurrent("a refused large object points to maxObjectBytes", async () => {
  const { status, text } = await run(mistakes.sizeLimit(), { ids: ["CORE-123"], timeoutMs: 5_000 });
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `create` .* set `maxObjectBytes`\n/);
  expect(text).not.toContain("--timeout");
});

test.concurrent("an error for a missing key does not use up the timeout", async () => {
  const { report, status, text } = await run(mistakes.strictRemove(), {
    ids: ["CORE-123"],
    timeoutMs: 30_000,
  });
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `remove` threw HTTP 404 .* ignore it\n/);
  expect(text).not.toContain("--timeout");
  expect(text).toMatch(/this call threw in \d+ attempts over /);
  expect(report.subjects[0]?.requirements[0]?.message).toMatch(/in \d+ attempts: HTTP 404$/);
});

test.concurrent("a hang does not get the sentence of the check that met it", async () => {
  const subject = durable(() => ({ remove: () => new Promise(() => {}) }));
  const { status, text } = await run(subject, { ids: ["CORE-119"], timeoutMs: 2_000 });
  expect(status).toBe(1);
  expect(text).toMatch(/^failed `remove` of .* did not settle\n/);
  expect(text).not.toContain("violates CORE-119");
});
