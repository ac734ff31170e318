/** Runs the suite under vitest, as one test per requirement. */

import { afterAll, beforeAll, describe, type RunnerTestSuite, test, vi } from "vitest";
import type { TestContext } from "vitest";
import { weakenedLines } from "../report/run-size.ts";
import { requirements as suite } from "../requirements/index.ts";
import { profiles, type Requirement } from "../requirements/requirement.ts";
import { describeRequirement } from "../run/describe-requirement.ts";
import { currentEnvironment } from "../run/environment.ts";
import { inProcessExecutor } from "../run/executor.ts";
import { cleanUp, noteDirectoriesOf, noteSubject, printToStderr } from "../run/leftovers.ts";
import { type PreparedSubject, prepareSubject } from "../run/prepare/prepare-subject.ts";
import { RunLoop } from "../run/run-loop.ts";
import { applicable, staleKnownFailures } from "../run/run-subject.ts";
import type { RunOptions } from "../run/run-options.ts";
import { knownBugsOf } from "../run/run-suite.ts";
import { stagesOf } from "../run/schedule.ts";
import { selectRequirements } from "../run/select-requirements.ts";
import { gapLines } from "../runtime/gaps.ts";
import {
  type CheckOptions,
  type CheckSettings,
  resolveSettings,
} from "../stores/check-settings.ts";
import { isChildRemedy } from "../stores/children/start-child.ts";
import { trackHandles } from "../stores/leaks/handle-tracker.ts";
import { captureStrayErrors } from "../stores/leaks/stray-errors.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine, safeCause } from "../subject/error-line.ts";
import { safeName, safeText } from "../subject/safe-text.ts";
import type { Subject } from "../subject/subject.ts";
import { decides, failsRun } from "../verdict/outcome.ts";
import type { RequirementReport } from "../verdict/report.ts";
import { failure, notTested, skipReason } from "./failure.ts";
import {
  isKillTest,
  lacksModule,
  needingModule,
  satisfiesCommand,
  untestedLines,
} from "./untested.ts";
import { warningLines } from "./warnings.ts";

/** The options of {@link conformance}. All have defaults. */
export interface ConformanceOptions extends CheckOptions, Pick<RunOptions, "knownFlaky"> {
  /** The requirements to run. Default: all. */
  readonly requirements?: readonly Requirement[] | undefined;
  /**
   * Give the command's verdict: a MUST fails its test if it is skipped or inconclusive, or if it
   * needs the subject's `module`. Known failures do not fail. Default: false, which lists such
   * requirements on stderr.
   */
  readonly strict?: boolean | undefined;
}

/**
 * Declares a `describe` block for the subject, with one test per requirement that applies, grouped
 * by profile. A test fails if its result makes the subject not conformant, or with `strict`, if a
 * MUST could not be tested. Other results that are not a pass appear as skipped tests with the
 * reason, and failed SHOULDs and warnings are also listed on stderr. One store is opened while
 * vitest collects the tests, which is before any `beforeAll`.
 *
 * @example
 * import { conformance } from "@engenho/conformance/vitest";
 * import subject from "../conformance.ts";
 *
 * conformance(subject, { strict: true });
 */
export function conformance(subject: Subject, options: ConformanceOptions = {}): void {
  refuseFakeTimers();
  const resolved = resolveSettings(options);
  const { smoke = false, requirements = suite } = options;
  const name = safeName(subject.name);
  const block = describe(smoke ? `${name} (smoke run)` : name, async () => {
    const selected = selectRequirements(requirements, { smoke });
    if (isSkipped(block.suite)) return declareTests(selected, ({ skip }) => skip());

    const noted = await noteSubject(subject);
    const settings = { ...resolved, noteDirectories: noteDirectoriesOf([noted]) };
    let prepared: PreparedSubject;
    try {
      prepared = await prepareSubject(subject, settings);
    } catch (error) {
      return declareFailure(selected, error);
    }
    // Removing a store has its own timeout.
    beforeAll(() => cleanUp(noted, printToStderr), 0);
    afterAll(() => cleanUp(noted, printToStderr), 0);
    declareRun(prepared, selected, settings, options);
  });
}

/** Vitest runs the body of a skipped block too. */
function isSkipped(block: RunnerTestSuite | undefined): boolean {
  if (block === undefined) return false;
  return block.mode === "skip" || block.mode === "todo" || isSkipped(block.suite);
}

/** Throwing during collection would also stop the file's other tests. */
function declareFailure(selected: readonly Requirement[], cause: unknown): void {
  const advice =
    "the first store is opened while vitest collects the tests, before any beforeAll: start a server in globalSetup, and skip the suite with a plain if";
  beforeAll(() => {
    throw new CannotRunError(`${safeText(errorLine(cause))}; ${advice}`, {
      cause: safeCause(cause),
    });
  });
  declareTests(selected, ({ skip }) => skip());
}

function declareRun(
  prepared: PreparedSubject,
  selected: readonly Requirement[],
  settings: CheckSettings,
  options: ConformanceOptions,
): void {
  const { subject } = prepared;
  const { strict = false, requirements = suite } = options;
  const applying = applicable(selected, prepared);
  const withoutModule = needingModule(selected, prepared);
  const known = knownBugsOf(subject, options);
  // A known failure may name a requirement that this call leaves out.
  const whole = [...requirements, ...suite];
  const { signal } = new AbortController();
  // Vitest limits the number of tests at once.
  const executor = inProcessExecutor(settings, requirements.length);
  const loop = new RunLoop(prepared, applying, { ...known, executor, suite: whole, signal });
  const untested = new Map<string, string>();
  const results: RequirementReport[] = [];

  beforeAll(() => {
    const stopTracking = trackHandles();
    // Errors that belong to none of these tests go to vitest, which fails the run.
    const stopCapturing = captureStrayErrors((_error, _scope, passOn) => passOn());
    return () => {
      stopTracking();
      stopCapturing();
      const name = safeName(subject.name);
      for (const line of warningLines(name, results)) printToStderr(line);
      for (const line of weakenedLines(prepared)) printToStderr(`${name}: ${line}`);
      for (const line of untestedLines(name, untested)) printToStderr(line);
      for (const line of gapLines(currentEnvironment().runtime)) printToStderr(line);
      if (loop.error !== undefined) throw new CannotRunError(loop.error);
    };
  });

  for (const problem of staleKnownFailures(prepared, whole, known.knownFailures)) {
    test("knownFailures", () => {
      throw new Error(problem);
    });
  }
  // Vitest fails a block without tests, and one with only skipped tests must not pass instead.
  if (applying.length === 0 && !strict) return;

  const refuseIfStrict = ({ id }: Requirement, reason = ""): void => {
    if (strict) throw notTested(reason);
    untested.set(id, reason);
  };
  const declared = selected.filter((each) => [...applying, ...withoutModule].includes(each));
  declareTests(declared, async ({ skip, task }, requirement) => {
    refuseFakeTimers();
    if (withoutModule.includes(requirement) && decides(describeRequirement(requirement)))
      refuseIfStrict(requirement, lacksModule);
    if (!applying.includes(requirement)) {
      Object.assign(task.meta, { notApplicable: true });
      skip(lacksModule);
    }
    await loop.confirm(requirement, signal);
    const { report, details, disturbance } = await loop.outcome(requirement);
    results.push(report);
    // The block fails once, with the reason.
    if (report.notRun === true && loop.error !== undefined) skip(report.message);
    if (failsRun(report)) throw failure(report, details, subject, options);
    // A kill test whose `module` is of no use fails even without `strict`: no repeat can help it.
    const isListed = Object.hasOwn(known.knownFailures, requirement.id);
    if (isKillTest(requirement) && isChildRemedy(disturbance) && !isListed)
      throw notTested(skipReason(report));
    if (!satisfiesCommand(report, prepared)) refuseIfStrict(requirement, skipReason(report));
    // Lets a JSON report tell these from tests that were skipped for a missing hook or server.
    if (report.notApplicable === true) Object.assign(task.meta, { notApplicable: true });
    if (report.status !== "passed") skip(skipReason(report));
  });
}

function declareTests(
  requirements: readonly Requirement[],
  run: (context: Pick<TestContext, "skip" | "task">, requirement: Requirement) => unknown,
): void {
  for (const profile of profiles) {
    const members = requirements.filter((requirement) => requirement.profile === profile);
    if (members.length === 0) continue;
    describe(profile, () => {
      // The runner has its own progress-based timeout, so turn vitest's off.
      const limits = { concurrent: true, timeout: 0 };
      for (const requirement of stagesOf(members, true).flat()) {
        const name = `${requirement.id} ${requirement.level} ${requirement.title}`;
        test(name, limits, async ({ skip, task }) => void (await run({ skip, task }, requirement)));
      }
    });
  }
}

/** With fake timers, a check would wait forever. */
function refuseFakeTimers(): void {
  if (!vi.isFakeTimers()) return;
  throw new Error("the suite needs real timers: call vi.useRealTimers() before it");
}
