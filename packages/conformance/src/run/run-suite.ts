/** Runs the suite against one or more subjects and builds the report. */

import type { Requirement } from "../requirements/requirement.ts";
import { type CheckOptions, resolveSettings } from "../stores/check-settings.ts";
import { trackHandles } from "../stores/leaks/handle-tracker.ts";
import { captureStrayErrors, strayErrorLine } from "../stores/leaks/stray-errors.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { refuseSameNames } from "../subject/refuse-same-names.ts";
import type { Subject } from "../subject/subject.ts";
import type { Report, SubjectReport } from "../verdict/report.ts";
import { concurrencyFor } from "./admission.ts";
import { describeRequirement } from "./describe-requirement.ts";
import { currentEnvironment } from "./environment.ts";
import { type Executor, inProcessExecutor } from "./executor.ts";
import { kitVersion } from "./kit-version.ts";
import { noteSubject, printToStderr, withStoreNotes } from "./leftovers.ts";
import { type PreparedSubject, prepareSubject } from "./prepare/prepare-subject.ts";
import type { LoopOptions } from "./run-loop.ts";
import { applicable, type RunEvent, runSubject } from "./run-subject.ts";
import { type Selection, selectRequirements } from "./select-requirements.ts";

/** The options of {@link runSuite}. All have defaults. */
export interface RunOptions extends Selection, CheckOptions {
  /** The number of requirements checked at once. Default: a quarter of `maxHandles`, 8 to 32. */
  readonly concurrency?: number | undefined;
  /** Receives progress events. */
  readonly observe?: ((event: RunEvent) => void) | undefined;
  /** Stop at the first failure that makes a subject not conformant. */
  readonly bail?: boolean | undefined;
  /** Repeat failures alone at the end, and set `passedAlone` if they then pass. Default: true. */
  readonly repeatFailures?: boolean | undefined;
  /** Accepted bugs of every subject, in addition to its own `knownFailures`. */
  readonly knownFailures?: Readonly<Record<string, string>> | undefined;
  /** The ids of requirements that are accepted whether they fail or pass. */
  readonly knownFlaky?: readonly string[] | undefined;
  /** Stops the run. The report then has the results so far, and marks the rest as not run. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Checks each subject against the selected requirements that apply to it. Failures go into the
 * report. Rejects with a CannotRunError if a subject does not open or no requirement applies. It
 * also removes the scratch stores that an interrupted run has left, and says so on stderr.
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
    return runSuiteOn(executor, subjects, suite, options);
  });
}

/** Like {@link runSuite}, with the checks running on the given executor. */
export async function runSuiteOn(
  executor: Executor,
  subjects: readonly Subject[],
  suite: readonly Requirement[],
  options: RunOptions,
): Promise<Report> {
  const date = new Date().toISOString();
  const { settings } = executor;
  const selected = selectRequirements(suite, options);
  refuseSameNames(subjects);
  const bail = new AbortController();

  let currentErrors: string[] = [];
  const stopCapturing = captureStrayErrors((error, scope) => {
    currentErrors.push(strayErrorLine(error, scope));
  });
  const stopTracking = trackHandles();
  try {
    const runs: { prepared: PreparedSubject; errors: string[] }[] = [];
    for (const subject of subjects) {
      currentErrors = [];
      runs.push({ prepared: await prepareSubject(subject, settings), errors: currentErrors });
    }
    if (runs.every(({ prepared }) => applicable(selected, prepared).length === 0)) {
      throw new CannotRunError("no requirement is selected that applies");
    }
    const reports: SubjectReport[] = [];
    for (const { prepared, errors } of runs) {
      currentErrors = errors;
      const report = await runSubject(prepared, {
        selected,
        suite,
        executor,
        signal: options.signal ?? new AbortController().signal,
        bail: options.bail === true ? bail : undefined,
        ...knownBugsOf(prepared.subject, options),
        repeatsFailures: options.repeatFailures ?? true,
        observe: options.observe ?? (() => {}),
        errors,
      });
      reports.push(report);
    }
    const isIncomplete = reports.some(({ requirements }) => requirements.some((r) => r.notRun));
    return {
      schema: "engenho.conformance/v1",
      kit: { version: kitVersion() },
      date,
      seed: settings.seed,
      full: settings.full,
      settings: {
        ...(settings.full && options.full === undefined && { fullBecauseOfCi: true }),
        ...(settings.lives.seconds !== undefined && { scenarioSeconds: settings.lives.seconds }),
        ...(settings.lives.keepsLimits === true && { quick: true }),
        ...(options.life !== undefined && { scenario: options.life }),
        timeoutMs: settings.timeoutMs,
        workers: executor.processes,
      },
      ...(isIncomplete && { stopped: bail.signal.aborted ? "bail" : "interrupted" }),
      selection: describeSelection(suite, selected, options),
      environment: currentEnvironment(),
      requirements: selected.map(describeRequirement),
      subjects: reports,
    };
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

function describeSelection(
  suite: readonly Requirement[],
  selected: readonly Requirement[],
  { profiles, filter, ids, smoke }: Selection,
): Report["selection"] {
  const skipped = selectRequirements(suite, { profiles, filter, ids, smoke })
    .filter((requirement) => !selected.includes(requirement))
    .map(({ id }) => id);
  return {
    profiles: profiles ?? null,
    filter: filter ?? null,
    ...(smoke === true && { smoke }),
    ...(ids !== undefined && { ids }),
    ...(skipped.length > 0 && { skipped }),
  };
}
