/** Runs the suite under vitest, as one test per requirement. */

import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { shellQuote } from "@engenho/sdk/internal";
import { beforeAll, describe, test, vi } from "vitest";
import { failsRun } from "../verdict/provisional.ts";
import { replayOptions } from "../report/replay-command.ts";
import type { RequirementReport } from "../verdict/report.ts";
import { traceLines } from "../report/trace-lines.ts";
import { requirements as suite } from "../requirements/index.ts";
import type { Requirement } from "../requirements/requirement.ts";
import {
  type CheckOptions,
  type CheckSettings,
  resolveSettings,
} from "../stores/check-settings.ts";
import { trackHandles } from "../stores/leaks/handle-tracker.ts";
import { prepareSubject } from "../run/prepare/prepare-subject.ts";
import { checkRequirement } from "../run/run-attempt.ts";
import { applicable, staleKnownFailures } from "../run/run-subject.ts";
import { profiles } from "../run/select-requirements.ts";
import { captureStrayErrors } from "../stores/leaks/stray-errors.ts";
import type { Subject } from "../subject/subject.ts";
import { Admission, handleLimit } from "../run/admission.ts";
import { isDisturbed, Repeats } from "../run/repeats.ts";
import { type RequirementOutcome } from "../run/outcome.ts";
import { applyKnownFailures } from "../verdict/known-failures.ts";

/** The options of {@link conformance}. All have defaults. */
export interface ConformanceOptions extends CheckOptions {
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
  describe(subject.name, async () => {
    const prepared = await prepareSubject(subject, settings);
    // Vitest limits the number of tests at once.
    const admission = new Admission({
      checks: requirements.length,
      handles: handleLimit(subject, settings.maxHandles),
    });
    const results: RequirementReport[] = [];
    const repeats = new Repeats(settings.timeoutMs);
    const run = async (requirement: Requirement): Promise<RequirementOutcome> => {
      const check = (): Promise<RequirementOutcome> =>
        checkRequirement(prepared, requirement, settings);
      const first = await admission.run(requirement, check);
      results.push(first.report);
      const accepted = {
        knownFailures: subject.knownFailures ?? {},
        isQuick: settings.lives.keepsLimits === true,
      };
      const known = applyKnownFailures(first, accepted, results);
      const hasFailed = first.report.status === "failed" && failsRun(known.report);
      if (!hasFailed && !isDisturbed(first)) return known;
      const alone: Requirement = { ...requirement, runsAlone: true };
      return applyKnownFailures(
        await admission.run(alone, () => repeats.judge(first, check)),
        accepted,
        results,
      );
    };

    beforeAll(() => {
      const stopTracking = trackHandles();
      // Errors that belong to none of these tests go to vitest, which fails the run.
      const stopCapturing = captureStrayErrors((_error, _scope, passOn) => passOn());
      return () => {
        stopTracking();
        stopCapturing();
      };
    });

    for (const problem of staleKnownFailures(prepared, requirements)) {
      test("knownFailures", () => {
        throw new Error(problem);
      });
    }
    const applying = applicable(requirements, prepared);
    for (const profile of profiles) {
      const members = applying.filter((requirement) => requirement.profile === profile);
      if (members.length === 0) continue;
      describe(profile, () => {
        // The runner has its own progress-based timeout, so turn vitest's off.
        const limits = { concurrent: true, timeout: 0 };
        for (const requirement of members) {
          const name = `${requirement.id} ${requirement.level} ${requirement.title}`;
          test(name, limits, async ({ skip, task }) => {
            refuseFakeTimers();
            const { report, details } = await run(requirement);
            if (failsRun(report)) throw failure(report, details, subject, settings);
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
  { seed, full, lives }: CheckSettings,
): Error {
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
    `${report.message} (seed ${seed})`,
    ...traceLines(report).map((line) => `  ${line}`),
    `Repeat: npx conformance ${path} ${options}`,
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
