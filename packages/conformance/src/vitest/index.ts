/** Runs the suite under vitest, as one test per requirement. */

import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { shellQuote } from "@engenho/sdk/internal";
import { beforeAll, describe, test, vi } from "vitest";
import { limitOptions, replayOptions } from "../report/replay-command.ts";
import { explanationLines, shortTraceLines } from "../report/trace-lines.ts";
import { requirements as suite } from "../requirements/index.ts";
import { profiles, type Requirement } from "../requirements/requirement.ts";
import { inProcessExecutor } from "../run/executor.ts";
import { prepareSubject } from "../run/prepare/prepare-subject.ts";
import { RunLoop } from "../run/run-loop.ts";
import { applicable, staleKnownFailures } from "../run/run-subject.ts";
import { knownBugsOf, type RunOptions } from "../run/run-suite.ts";
import { stagesOf } from "../run/schedule.ts";
import { selectRequirements } from "../run/select-requirements.ts";
import { type CheckOptions, resolveSettings } from "../stores/check-settings.ts";
import { trackHandles } from "../stores/leaks/handle-tracker.ts";
import { captureStrayErrors } from "../stores/leaks/stray-errors.ts";
import type { Subject } from "../subject/subject.ts";
import { failsRun } from "../verdict/outcome.ts";
import type { RequirementReport } from "../verdict/report.ts";

/** The options of {@link conformance}. All have defaults. */
export interface ConformanceOptions extends CheckOptions, Pick<RunOptions, "knownFlaky"> {
  /** The requirements to run. Default: all. */
  readonly requirements?: readonly Requirement[] | undefined;
}

/**
 * Declares a `describe` block for the subject, with one test per requirement that applies, grouped
 * by profile. A test fails only if its result makes the subject not conformant. Other results that
 * are not a pass appear as skipped tests with the reason.
 *
 * @example
 * import { conformance } from "@engenho/conformance/vitest";
 * import subject from "../conformance.ts";
 *
 * conformance(subject);
 */
export function conformance(subject: Subject, options: ConformanceOptions = {}): void {
  refuseFakeTimers();
  const settings = resolveSettings(options);
  const requirements = options.requirements ?? suite;
  const { smoke = false } = options;
  describe(smoke ? `${subject.name} (smoke run)` : subject.name, async () => {
    const prepared = await prepareSubject(subject, settings);
    const applying = applicable(selectRequirements(requirements, { smoke }), prepared);
    const known = knownBugsOf(subject, options);
    // A known failure may name a requirement that this call leaves out.
    const whole = [...requirements, ...suite];
    const { signal } = new AbortController();
    // Vitest limits the number of tests at once.
    const executor = inProcessExecutor(settings, requirements.length);
    const loop = new RunLoop(prepared, applying, { ...known, executor, suite: whole, signal });

    beforeAll(() => {
      const stopTracking = trackHandles();
      // Errors that belong to none of these tests go to vitest, which fails the run.
      const stopCapturing = captureStrayErrors((_error, _scope, passOn) => passOn());
      return () => {
        stopTracking();
        stopCapturing();
      };
    });

    for (const problem of staleKnownFailures(prepared, whole, known.knownFailures)) {
      test("knownFailures", () => {
        throw new Error(problem);
      });
    }
    for (const profile of profiles) {
      const members = applying.filter((requirement) => requirement.profile === profile);
      if (members.length === 0) continue;
      describe(profile, () => {
        // The runner has its own progress-based timeout, so turn vitest's off.
        const limits = { concurrent: true, timeout: 0 };
        for (const requirement of stagesOf(members, true).flat()) {
          const name = `${requirement.id} ${requirement.level} ${requirement.title}`;
          test(name, limits, async ({ skip, task }) => {
            refuseFakeTimers();
            await loop.confirm(requirement, signal);
            const { report, details } = await loop.outcome(requirement);
            if (failsRun(report)) throw failure(report, details, subject, options);
            // Lets a JSON report tell these from tests that were skipped for a missing hook or
            // server.
            if (report.notApplicable === true) Object.assign(task.meta, { notApplicable: true });
            if (report.status !== "passed") skip(skipReason(report));
          });
        }
      });
    }
  });
}

function skipReason(report: RequirementReport): string | undefined {
  const { status, message } = report;
  if (status === "known-failure") return `known failure: ${report.reason}`;
  if (status === "failed") return `failed, but does not affect the verdict: ${message}`;
  if (report.notJudged === true) return `inconclusive: ${message}`;
  if (report.notApplicable === true) return `not applicable: ${message}`;
  return message;
}

function failure(
  report: RequirementReport,
  details: string | undefined,
  { module }: Subject,
  given: ConformanceOptions,
): Error {
  const { seed, full, lives } = resolveSettings(given);
  const path = module?.startsWith("file:")
    ? shellQuote(relative(process.cwd(), fileURLToPath(module)))
    : "<subject file>";
  const options = replayOptions(report, {
    seed,
    full,
    scenarioSeconds: lives.seconds,
    quick: lives.keepsLimits,
  });
  const message = [
    ...explanationLines(report),
    `${report.message} (seed ${seed})`,
    ...shortTraceLines(report).map((line) => `  ${line}`),
    `Repeat: npx conformance ${[path, ...limitOptions(given), options].join(" ")}`,
  ].join("\n");
  // The stack of a failed assertion points into the suite. Other stacks may point at the bug.
  const error = new Error(message, report.failureKind === "assertion" ? {} : { cause: details });
  error.stack = `Error: ${message}`;
  return error;
}

/** With fake timers, a check would wait forever. */
function refuseFakeTimers(): void {
  if (!vi.isFakeTimers()) return;
  throw new Error("the suite needs real timers: call vi.useRealTimers() before it");
}
