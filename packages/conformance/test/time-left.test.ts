/** The estimate of the time left, and the status that shows it. */

import { expect, onTestFinished, test, vi } from "vitest";
import { createPaint } from "../src/cli/paint.ts";
import { createProgress } from "../src/cli/progress.ts";
import { TimeLeft } from "../src/cli/time-left.ts";
import type { Requirement } from "../src/requirements/requirement.ts";
import { inProcessExecutor } from "../src/run/executor.ts";
import { runSuiteOn } from "../src/run/run-suite.ts";
import { resolveSettings } from "../src/stores/check-settings.ts";
import { fakeSubject, requirement } from "./support/fake-backend.ts";

const short = Array.from({ length: 30 }, (_, index) => requirement(`T-${index}`, () => {}));
const stress = requirement("T-stress", () => {}, {
  isBroad: true,
  check: Object.assign(async () => {}, { parts: 6 }),
});

test.each([
  [{ full: false }, 60_000],
  [{ quick: true }, 5_000],
  [{ thoroughSeconds: 120 }, 120_000],
])("with %j, a stress requirement after 30 checks of a second takes %i ms", (options, expected) => {
  const timeLeft = new TimeLeft([...short, stress], resolveSettings(options));
  expect(timeLeft.estimate(30_000)).toBeUndefined();
  for (const each of short) timeLeft.end({ requirement: each });
  expect(timeLeft.estimate(30_000)).toBe(expected);
});

/** Runs checks one at a time. Returns the lines, and each status that a check waited for. */
async function outputOf(
  suiteOf: (nextStatus: () => Promise<void>) => Requirement[],
): Promise<string> {
  const lines: string[] = [];
  let shown = Promise.withResolvers<string>();
  const suite = suiteOf(async () => {
    shown = Promise.withResolvers();
    lines.push(await shown.promise);
  });
  const terminal = {
    paint: createPaint(false),
    isLive: true,
    line: (text = "") => void lines.push(text),
    status: (text: string) => shown.resolve(text),
  };
  const progress = createProgress(terminal, false, undefined, suite);
  const executor = inProcessExecutor(resolveSettings({ timeoutMs: 3_600_000 }), 1);
  await runSuiteOn(progress.follow(executor), [fakeSubject()], suite, {
    observe: (event) => progress.observe(event),
  });
  return lines.join("\n");
}

test("a long run shows the time left, and says once how to shorten it", async () => {
  const now = performance.now.bind(performance);
  let skippedMs = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  const output = await outputOf((nextStatus) => [
    requirement("T-1", () => void (skippedMs = 15 * 60_000)),
    requirement("T-2", () => nextStatus().then(nextStatus)),
  ]);
  expect(output).toContain("about 15 min left");
  expect(output.match(/--max-handles/g)).toHaveLength(1);
});

test("the status says when a failure is repeated", async () => {
  const output = await outputOf((nextStatus) => [
    requirement("T-1", () => {}),
    requirement("T-2", () => nextStatus().then(() => Promise.reject(new Error("wrong")))),
  ]);
  expect(output).toMatch(/running T-2\n.*repeating T-2 alone$/s);
});
