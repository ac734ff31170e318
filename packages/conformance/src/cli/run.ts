/** Runs the suite for the command: loads the subjects, shows progress and writes the reports. */

import { existsSync } from "node:fs";
import { UsageError } from "@engenho/sdk/internal";
import { waivableRules } from "../checks/waived-rules.ts";
import {
  givenOptions,
  type Invocation,
  mixCommand,
  replayCommand,
} from "../report/replay-command.ts";
import { filesOf } from "../report/report-files.ts";
import { requirements } from "../requirements/index.ts";
import { concurrencyFor } from "../run/admission.ts";
import { inProcessExecutor } from "../run/executor.ts";
import { kitVersion } from "../run/kit-version.ts";
import { withStoreNotes } from "../run/leftovers.ts";
import { recordSize, sizeOptions } from "../run/recorded-size.ts";
import type { RunOptions } from "../run/run-options.ts";
import { RunRecord } from "../run/run-record.ts";
import { runSuiteOn } from "../run/run-suite.ts";
import { selectRequirements } from "../run/select-requirements.ts";
import { WorkerPool } from "../run/workers/worker-pool.ts";
import { type CheckSettings, resolveSettings } from "../stores/check-settings.ts";
import { startWatchdog } from "../stores/timing/watchdog.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine } from "../subject/error-line.ts";
import { redactCommand } from "../subject/program/command-secrets.ts";
import { safeName } from "../subject/safe-text.ts";
import type { Report } from "../verdict/report.ts";
import { commandAsRun } from "./command-as-run.ts";
import { editDistance } from "./edit-distance.ts";
import { readLastFailures, recordFailures } from "./last-failures.ts";
import { noteTarget, removeKept } from "./leftovers.ts";
import type { Arguments } from "./parse-arguments.ts";
import { createProgress, type Progress, type Replay } from "./progress.ts";
import { prepareReportDirectory } from "./report-directory.ts";
import type { RunOutput } from "./run-output.ts";
import { subcommands } from "./subcommands.ts";
import {
  argumentNames,
  loadProgramTarget,
  loadTargets,
  noticeLines,
  type Target,
} from "./targets.ts";
import { workerCount } from "./worker-count.ts";
import type { Terminal } from "./terminal.ts";

/** A run whose subjects have been loaded. */
interface Plan {
  readonly targets: readonly Target[];
  readonly options: RunOptions;
  readonly workers: number;
  readonly record: RunRecord;
}

/** Returns the exit status. */
export async function run(
  parsed: Arguments,
  terminal: Terminal,
  output: RunOutput,
): Promise<number> {
  if (parsed.removeKept) return await removeKept(await load(parsed), terminal);
  const directory =
    parsed.reportDirectory === undefined
      ? undefined
      : await prepareReportDirectory(parsed.reportDirectory, filesOf(parsed.formats));
  // Loading a subject can already break the run off.
  const unloaded = new RunRecord(
    argumentNames(parsed.subjects, parsed.program),
    requirements,
    parsed,
    1,
  );
  output.follow({ parsed, directory, report: () => unloaded.report() });

  const plan = planRun(parsed, await load(parsed));
  const { targets, record } = plan;
  const typed = typedCommand(parsed);
  const report = (): Report => {
    const results = record.report();
    const subjects = results.subjects.map((each, index) => ({ ...each, ...targets[index]?.label }));
    return { ...results, ...typed, subjects };
  };
  output.follow({ parsed, directory, report });

  const resolved = resolveSettings(plan.options);
  const { seed, full } = resolved;
  const invocation: Invocation = { ...typed, seed, full, settings: recordSize(resolved) };
  const replay: Replay = (name, result) => {
    const label = targets.find(({ subject }) => subject.name === name)?.label;
    return replayCommand(invocation, [{ ...label, requirements: [result] }], result.id);
  };
  const progress = createProgress(terminal, parsed.verbose, replay, record.selected);
  terminal.line(terminal.paint.dim(`conformance ${kitVersion()}, seed ${seed}`));
  for (const line of noticeLines(targets)) terminal.line(line);

  const noted = await Promise.all(targets.map(noteTarget));
  const print = (line: string): void => terminal.line(line);
  output.hasStores = true;
  await withStoreNotes(noted, print, (noteDirectories) =>
    runPlan(plan, { ...resolved, keep: parsed.keep, noteDirectories }, progress, output),
  ).finally(() => (output.hasStores = false));
  await recordFailures(report()).catch((error: unknown) => {
    print(`The failures could not be recorded for --failed: ${errorLine(error)}`);
  });
  return output.finish();
}

async function load(parsed: Arguments): Promise<Target[]> {
  // Start it first, because importing a subject already runs its code.
  startWatchdog(resolveSettings(parsed).timeoutMs);
  for (const text of parsed.subjects) refuseMistypedSubcommand(text);
  const targets = await loadTargets(parsed.subjects, parsed.backends, {
    previous: parsed.previous,
  });
  if (parsed.program !== undefined) targets.push(await loadProgramTarget(parsed.program));
  return targets;
}

function refuseMistypedSubcommand(path: string): void {
  if (!/^[a-z]+$/.test(path) || existsSync(path)) return;
  const near = subcommands.find(({ name }) => editDistance(path, name) <= 2);
  if (near !== undefined) {
    throw new UsageError(`${path}: there is no such file; did you mean \`${near.name}\`?`);
  }
}

function planRun(parsed: Arguments, targets: readonly Target[]): Plan {
  const options = parsed.failed ? onlyLastFailures(parsed, targets) : parsed;
  const workers = workersFor(parsed, options, targets);
  const names = targets.map(({ subject }) => subject.name);
  return {
    targets,
    options,
    workers,
    record: new RunRecord(names, requirements, options, workers),
  };
}

/** For a cluster file, `engenho test` adds a `--backend` that the user has not typed. */
function typedCommand(parsed: Arguments): Pick<Report, "command" | "commandOptions"> {
  const backends = parsed.backends.filter((each) => each !== process.env["ENGENHO_MIX_BACKEND"]);
  const isMix = backends.length < parsed.backends.length;
  const command = isMix ? mixCommand : commandAsRun(process.argv[1]);
  return { command, ...commandOptions({ ...parsed, backends }) };
}

/** The options that a replay command must repeat, other than those which decide the cases. */
function commandOptions(parsed: Arguments): Pick<Report, "commandOptions"> {
  const { backends, knownFailures, knownFlaky, full, skip } = parsed;
  const words = [
    ...backends.flatMap((backend) => ["--backend", safeName(backend)]),
    ...previousOption(parsed),
    ...givenOptions(parsed),
  ];
  if (full === false) words.push("--no-full");
  // Without these, a check would stop at a known failure before it reaches the new one.
  if (knownFailures) words.push("--known-failure", Object.keys(knownFailures).join(","));
  if (knownFlaky) words.push("--known-flaky", knownFlaky.join(","));
  const unskipped = new Set(selectRequirements(requirements, { skip }).map(({ id }) => id));
  for (const rule of waivableRules) if (!unskipped.has(rule)) words.push("--skip", rule);
  return words.length === 0 ? {} : { commandOptions: words };
}

function previousOption({ previous, program }: Arguments): string[] {
  if (previous === undefined) return [];
  return ["--previous", program === undefined ? safeName(previous) : redactCommand(previous)];
}

/** Selects the recorded failures, with the settings that found them unless others are given. */
function onlyLastFailures(options: RunOptions, targets: readonly Target[]): RunOptions {
  const records = targets.flatMap(({ label }) => readLastFailures(label) ?? []);
  const [first] = records;
  if (first === undefined) {
    throw new CannotRunError("no failures are recorded for this subject; run without --failed");
  }
  const { quick, thoroughSeconds } = sizeOptions(first);
  return {
    ...options,
    ids: [...new Set(records.flatMap(({ ids }) => ids))].toSorted(),
    seed: options.seed ?? first.seed,
    full: options.full ?? first.full,
    quick: options.quick ?? quick,
    thoroughSeconds: options.thoroughSeconds ?? thoroughSeconds,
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

/** Writes the files as soon as the checks have ended or broken off, before anything cleans up. */
async function runPlan(
  { targets, options, workers, record }: Plan,
  settings: CheckSettings,
  progress: Progress,
  output: RunOutput,
): Promise<void> {
  const subjects = targets.map(({ subject }) => subject);
  const concurrency = options.concurrency ?? concurrencyFor(subjects, settings.maxHandles);
  const pool =
    workers === 1 ? undefined : new WorkerPool(subjects, settings, workers, options.concurrency);
  const executor = pool ?? { ...inProcessExecutor(settings, concurrency), splitsScenarios: true };
  let hasLostWorker = false;
  pool?.failure.addEventListener("abort", () => {
    // Ctrl-C kills a worker that is still starting, which is not an error.
    hasLostWorker = !output.stopping.aborted;
    if (hasLostWorker) output.fail(pool.failure.reason);
  });
  const followed: RunOptions = {
    ...options,
    signal: output.stopping,
    observe: (event) => progress.observe(event),
  };
  try {
    await runSuiteOn(progress.follow(executor), subjects, requirements, followed, record);
    if (hasLostWorker) pool?.failure.throwIfAborted();
    output.write();
  } catch (error) {
    output.fail(error);
    throw error;
  } finally {
    progress.stop();
    await pool?.close();
  }
}
