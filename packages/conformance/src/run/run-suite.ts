/** Runs the suite against one or more subjects and builds the report. */

import type { Requirement } from "../requirements/requirement.ts";
import { resolveSettings } from "../stores/check-settings.ts";
import { trackHandles } from "../stores/leaks/handle-tracker.ts";
import { captureStrayErrors, strayErrorLine } from "../stores/leaks/stray-errors.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { refuseSameNames } from "../subject/refuse-same-names.ts";
import type { Subject } from "../subject/subject.ts";
import type { Report } from "../verdict/report.ts";
import { concurrencyFor } from "./admission.ts";
import { type Executor, inProcessExecutor } from "./executor.ts";
import { noteSubject, printToStderr, withStoreNotes } from "./leftovers.ts";
import { type PreparedSubject, prepareSubject } from "./prepare/prepare-subject.ts";
import type { LoopOptions } from "./run-loop.ts";
import type { RunOptions } from "./run-options.ts";
import { RunRecord } from "./run-record.ts";
import { applicable, runSubject } from "./run-subject.ts";
import { selectRequirements } from "./select-requirements.ts";
import type { SubjectRecord } from "./subject-record.ts";

/**
 * Checks each subject against the selected requirements that apply to it. Failures go into the
 * report. Rejects with a CannotRunError if a subject does not open or no requirement applies. It
 * also removes the scratch stores that an interrupted run has left, and says so on stderr. If a
 * subject's server goes away, the run stops, and the report has an `error`.
 *
 * @example
 * const report = await runSuite([subject], requirements, { filter: "CORE-012", seed: 123 });
 * if (!isConformant(report)) process.exitCode = 1;
 */
export async function runSuite(
  subjects: readonly Subject[],
  suite: readonly Requirement[],
  options: RunOptions = {},
): Promise<Report> {
  const concurrency = options.concurrency ?? concurrencyFor(subjects, options.maxHandles);
  const settings = resolveSettings(options);
  const noted = await Promise.all(subjects.map((subject) => noteSubject(subject)));
  return await withStoreNotes(noted, printToStderr, (noteDirectories) => {
    const executor = inProcessExecutor({ ...settings, noteDirectories }, concurrency);
    // Only the command needs a flag before its verdict accepts the subject's known failures.
    const { knownFailures = {} } = options;
    return runSuiteOn(executor, subjects, suite, { ...options, knownFailures });
  });
}

/**
 * Like {@link runSuite}, with the checks running on the given executor.
 *
 * @param record Receives each result as it is judged.
 */
export async function runSuiteOn(
  executor: Executor,
  subjects: readonly Subject[],
  suite: readonly Requirement[],
  options: RunOptions,
  record: RunRecord = new RunRecord(
    subjects.map(({ name }) => name),
    suite,
    options,
    executor.processes,
  ),
): Promise<Report> {
  const { selected, bail } = record;
  refuseSameNames(subjects);
  const unskipped = selectRequirements(suite, { skip: options.skip });
  const skipped = suite.filter((each) => !unskipped.includes(each)).map(({ id }) => id);

  let currentErrors: string[] = [];
  const stopCapturing = captureStrayErrors((error, scope) => {
    currentErrors.push(strayErrorLine(error, scope));
  });
  const stopTracking = trackHandles();
  try {
    const runs: { prepared: PreparedSubject; own: SubjectRecord }[] = [];
    for (const [index, subject] of subjects.entries()) {
      const own = record.subjects[index] as SubjectRecord;
      currentErrors = own.errors;
      const prepared = await prepareSubject(subject, executor.settings);
      own.describe(prepared);
      runs.push({ prepared, own });
    }
    if (runs.every(({ prepared }) => applicable(selected, prepared).length === 0)) {
      throw new CannotRunError("no requirement is selected that applies");
    }
    for (const { prepared, own } of runs) {
      currentErrors = own.errors;
      await runSubject(prepared, {
        selected,
        suite,
        executor,
        signal: options.signal ?? new AbortController().signal,
        bail: options.bail === true ? bail : undefined,
        ...knownBugsOf(prepared.subject, options),
        skipped,
        repeatsFailures: options.repeatFailures ?? true,
        observe: options.observe ?? (() => {}),
        record: own,
      });
      if (own.stoppedBy !== undefined) break;
    }
    return record.report();
  } finally {
    stopTracking();
    stopCapturing();
  }
}

/** Merges the subject's list of accepted bugs with those of the options. */
export function knownBugsOf(
  subject: Subject,
  { knownFailures, knownFlaky = [] }: Pick<RunOptions, "knownFailures" | "knownFlaky">,
): Pick<LoopOptions, "knownFailures" | "knownFlaky"> {
  const flaky = Object.fromEntries(knownFlaky.map((id) => [id, "accepted as flaky"]));
  return { knownFailures: { ...flaky, ...knownFailures, ...subject.knownFailures }, knownFlaky };
}
