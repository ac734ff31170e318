/** Runs the suite for the command: loads the subjects, shows progress and writes the reports. */

import {
  type Invocation,
  limitOptions,
  replayCommand,
  wholeCommand,
} from "../report/replay-command.ts";
import { writeReports } from "../report/write-reports.ts";
import { makeDirectory } from "../stores/make-directory.ts";
import { requirements } from "../requirements/index.ts";
import { concurrencyFor } from "../run/admission.ts";
import { inProcessExecutor } from "../run/executor.ts";
import { kitVersion } from "../run/kit-version.ts";
import { withStoreNotes } from "../run/leftovers.ts";
import { type RunOptions, runSuiteOn } from "../run/run-suite.ts";
import { selectRequirements } from "../run/select-requirements.ts";
import { WorkerPool } from "../run/workers/worker-pool.ts";
import { type CheckSettings, resolveSettings } from "../stores/check-settings.ts";
import { startWatchdog } from "../stores/timing/watchdog.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine } from "../subject/error-line.ts";
import type { Report } from "../verdict/report.ts";
import { judgeRun } from "../verdict/verdict.ts";
import { commandAsRun } from "./command-as-run.ts";
import { interruptible } from "./interruption.ts";
import { readLastFailures, recordFailures } from "./last-failures.ts";
import { noteTarget, removeKept } from "./leftovers.ts";
import { type Arguments, workerCount } from "./parse-arguments.ts";
import { createProgress, type Progress, type Replay } from "./progress.ts";
import { withReportErrors } from "./report-errors.ts";
import { redactReport } from "./secrets.ts";
import type { ExitStatus } from "./subcommand.ts";
import { summaryLines } from "./summary.ts";
import { loadProgramTarget, loadTargets, type Target } from "./targets.ts";
import type { Terminal } from "./terminal.ts";

export async function run(parsed: Arguments, terminal: Terminal): Promise<ExitStatus> {
  // Start it first, because importing a subject already runs its code.
  startWatchdog(resolveSettings(parsed).timeoutMs);
  const targets = await loadTargets(parsed.subjects, parsed.backends);
  if (parsed.program !== undefined) targets.push(await loadProgramTarget(parsed.program));
  if (parsed.removeKept) return await removeKept(targets, terminal);
  const options = parsed.failed ? onlyLastFailures(parsed, targets) : parsed;
  // Find out before the run whether the report can be written.
  if (parsed.reportDirectory !== undefined) {
    await withReportErrors(makeDirectory(parsed.reportDirectory));
  }

  const resolved = resolveSettings(options);
  const { seed, full, lives } = resolved;
  const typed = { command: commandAsRun(process.argv[1]), ...commandOptions(parsed) };
  const settings = { scenarioSeconds: lives.seconds, quick: lives.keepsLimits };
  const invocation: Invocation = { ...typed, seed, full, settings };
  const replay: Replay = (name, result) => {
    const label = targets.find(({ subject }) => subject.name === name)?.label;
    return replayCommand(invocation, [{ ...label, requirements: [result] }], result.id);
  };
  const selected = selectRequirements(requirements, options);
  const progress = createProgress(terminal, parsed.verbose, replay, selected);
  terminal.line(terminal.paint.dim(`conformance ${kitVersion()}, seed ${seed}`));

  return await interruptible(async (signal) => {
    const workers = workersFor(parsed, options, targets);
    const noted = await Promise.all(targets.map(noteTarget));
    const print = (line: string): void => terminal.line(line);
    const results = await withStoreNotes(noted, print, (noteDirectories) =>
      runTargets(targets, workers, { ...resolved, keep: parsed.keep, noteDirectories }, progress, {
        ...options,
        signal,
        observe: (event) => progress.observe(event),
      }).finally(() => progress.stop()),
    );
    const subjects = results.subjects.map((each, index) => ({ ...each, ...targets[index]?.label }));
    return await conclude(redactReport({ ...results, ...typed, subjects }), parsed, terminal);
  });
}

/** The options that a replay command must repeat, other than those which decide the cases. */
function commandOptions(parsed: Arguments): Pick<Report, "commandOptions"> {
  const { backends, knownFailures, knownFlaky, full } = parsed;
  const words = [...backends.flatMap((backend) => ["--backend", backend]), ...limitOptions(parsed)];
  if (full === false) words.push("--no-full");
  // Without these, a check would stop at a known failure before it reaches the new one.
  if (knownFailures) words.push("--known-failure", Object.keys(knownFailures).join(","));
  if (knownFlaky) words.push("--known-flaky", knownFlaky.join(","));
  return words.length === 0 ? {} : { commandOptions: words };
}

/** Selects the recorded failures, with the settings that found them unless others are given. */
function onlyLastFailures(options: RunOptions, targets: readonly Target[]): RunOptions {
  const records = targets.flatMap(({ label }) => readLastFailures(label) ?? []);
  const [first] = records;
  if (first === undefined) {
    throw new CannotRunError("no failures are recorded for this subject; run without --failed");
  }
  return {
    ...options,
    ids: [...new Set(records.flatMap(({ ids }) => ids))].toSorted(),
    seed: options.seed ?? first.seed,
    full: options.full ?? first.full,
    quick: options.quick ?? first.quick,
    thoroughSeconds: options.thoroughSeconds ?? first.scenarioSeconds,
  };
}

function workersFor(
  { workers }: Arguments,
  options: RunOptions,
  targets: readonly Target[],
): number {
  // One short requirement finishes before a worker has started.
  const selected = selectRequirements(requirements, options);
  if (selected.length === 1 && selected[0]?.isBroad !== true) return 1;
  // Starting workers would take longer than a smoke run.
  if (options.smoke === true) return workers ?? 1;
  // Importing a subject module may start a server, so modules get workers only on request.
  const hasModule = targets.some(({ label }) => label.module !== undefined);
  return workers ?? (hasModule ? 1 : workerCount("auto"));
}

async function runTargets(
  targets: readonly Target[],
  workers: number,
  settings: CheckSettings,
  progress: Progress,
  options: RunOptions & { readonly signal: AbortSignal },
): Promise<Report> {
  const subjects = targets.map(({ subject }) => subject);
  if (workers === 1) {
    const concurrency = options.concurrency ?? concurrencyFor(subjects, settings.maxHandles);
    const executor = inProcessExecutor(settings, concurrency);
    const splitting = { ...executor, splitsScenarios: true };
    return await runSuiteOn(progress.follow(splitting), subjects, requirements, options);
  }
  const pool = new WorkerPool(subjects, settings, workers, options.concurrency);
  try {
    const signal = AbortSignal.any([options.signal, pool.failure]);
    const report = await runSuiteOn(progress.follow(pool), subjects, requirements, {
      ...options,
      signal,
    });
    // Ctrl-C kills a worker that is still starting, which is not an error.
    if (!options.signal.aborted) pool.failure.throwIfAborted();
    return report;
  } finally {
    await pool.close();
  }
}

async function conclude(
  report: Report,
  parsed: Arguments,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { reportDirectory, formats } = parsed;
  await recordFailures(report).catch((error: unknown) => {
    terminal.line(`The failures could not be recorded for --failed: ${errorLine(error)}`);
  });
  const writing =
    reportDirectory === undefined ? undefined : writeReports(report, reportDirectory, formats);
  const [written] = await Promise.allSettled([writing]);
  const reportPath = written.status === "fulfilled" ? written.value?.[0] : undefined;
  // Print the results even if the report could not be written.
  for (const line of summaryLines(report, {
    paint: terminal.paint,
    reportPath,
    verbose: parsed.verbose,
    // `npm start` adds --quick by itself, and names a shorter command than its own.
    wholeRun: process.env["ENGENHO_WHOLE_RUN"] ?? wholeCommand(report, report.subjects),
  })) {
    terminal.line(line);
  }
  await withReportErrors(Promise.resolve(writing));
  return judgeRun(report, (parsed.knownFailures ?? parsed.knownFlaky) !== undefined).exitStatus;
}
