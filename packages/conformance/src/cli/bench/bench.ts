/** `conformance bench`: measures backends in scratch stores. */

import { join } from "node:path";
import { UsageError } from "@engenho/sdk/internal";
import type { BenchReport } from "../../bench/bench-report.ts";
import type { Progress } from "../../bench/messages.ts";
import {
  type BenchOptions,
  defaultManagedResources,
  defaultResources,
  runBench,
} from "../../bench/run-bench.ts";
import { benchFile } from "../../report/report-files.ts";
import { replaceFile } from "../../report/write-reports.ts";
import { resolveSettings } from "../../stores/check-settings.ts";
import { startWatchdog } from "../../stores/timing/watchdog.ts";
import { CannotRunError } from "../../subject/cannot-run-error.ts";
import { safeText } from "../../subject/safe-text.ts";
import type { Subject } from "../../subject/subject.ts";
import { integer, milliseconds, readOptions, withoutScriptSeparator } from "../read-options.ts";
import { prepareReportDirectory, reportError } from "../report-directory.ts";
import type { Subcommand } from "../subcommand.ts";
import { loadTargets, noticeLines } from "../targets.ts";
import type { Terminal } from "../terminal.ts";
import { loadBaseline } from "./baseline.ts";
import { benchLines, count } from "./bench-lines.ts";

const leastResources = 10;

/** A list and a snapshot hold the whole store in memory. */
const mostResources = 1_000_000;

const help = `Usage: conformance bench <address or subject.ts…> [options]

Measures applies, gets, lists, the delay of a watch, open, snapshot, restore and memory, at two
sizes and beside a journaled directory. It uses scratch stores, and never opens the store at an
address. It marks a cost that grows faster than its job with "!", and checks all that it wrote.

Options:
  --resources N            the size of the large store; the small one has a tenth
                           (default: ${defaultResources}; ${defaultManagedResources} if a backend restricts kinds or manifests)
  --backend SCHEME=MODULE  use this plugin for addresses with this scheme; repeatable.
                           MODULE may be a driver program
  --no-baseline            leave out the journaled directory
  --timeout S              seconds that a store may go without progress (default: 30; 60 with CI=true)
  --report DIR             write DIR/${benchFile}
  --help                   print this

Exit status: 0 measured, at any speed, 1 a backend lost a write, failed or hung, 2 cannot run.`;

const options = {
  resources: { type: "string" },
  backend: { type: "string", multiple: true },
  "no-baseline": { type: "boolean" },
  timeout: { type: "string" },
  report: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

export const bench: Subcommand = {
  name: "bench",
  parameters: "<address…>",
  summary: "measure the speed and memory of backends, at two sizes",
  async run(args, terminal, interruption) {
    const { values, positionals } = readOptions(withoutScriptSeparator(args), options);
    if (values.help) {
      terminal.line(help);
      return 0;
    }
    if (positionals.length === 0) throw new UsageError("no address given");
    const resources = values.resources === undefined ? undefined : resourceCount(values.resources);
    const timeoutMs =
      values.timeout === undefined ? undefined : milliseconds("--timeout", values.timeout);
    const directory =
      values.report === undefined
        ? undefined
        : await prepareReportDirectory(values.report, [benchFile]);
    // Start it first, because importing a subject already runs its code.
    startWatchdog(resolveSettings({ timeoutMs }).timeoutMs);
    const targets = await loadTargets(positionals, values.backend ?? [], { allowsProgram: true });
    for (const line of noticeLines(targets)) terminal.line(line);
    const subjects = targets.map(({ subject }) => subject);
    const baseline = values["no-baseline"] ? undefined : await baselineFor(subjects, terminal);

    interruption.hasStores = true;
    try {
      const report = await runBench(subjects, {
        resources,
        baseline,
        timeoutMs,
        signal: interruption.stopping,
        print: (line) => terminal.line(line),
        onProgress: progressOn(terminal),
      });
      terminal.status("");
      for (const line of benchLines(report, terminal.paint)) terminal.line(line);
      if (directory !== undefined) writeReport(report, directory);
      if (values.report !== undefined) terminal.line(`Report: ${join(values.report, benchFile)}`);
      return report.subjects.some(({ problems }) => problems.length > 0) ? 1 : 0;
    } catch (error) {
      // The command exits with the signal's status.
      if (error === interruption.stopping.reason) return 2;
      throw error;
    } finally {
      interruption.hasStores = false;
      terminal.status("");
    }
  },
};

function resourceCount(text: string): number {
  const value = integer("--resources", text);
  if (value >= leastResources && value <= mostResources) return value;
  throw new UsageError(`--resources must be from ${leastResources} to ${mostResources}`);
}

/** The directory backend is an optional package. */
async function baselineFor(
  subjects: readonly Subject[],
  terminal: Terminal,
): Promise<Subject | undefined> {
  try {
    return await loadBaseline(subjects);
  } catch (error) {
    if (!(error instanceof CannotRunError)) throw error;
    terminal.line(`No journaled directory is measured: ${safeText(error.message)}`);
    return undefined;
  }
}

/** A log without a status line gets a line for each store, and then one this often. */
const logMs = 10_000;

function progressOn(terminal: Terminal): BenchOptions["onProgress"] {
  let logged = { store: "", timeMs: 0 };
  return (name: string, resources: number, { step, done }: Progress): void => {
    const store = `${count(resources)} resources in ${name}`;
    const detail = done === undefined ? step : `${step}, ${count(done)} done`;
    // A long address is cut off, and not the step.
    if (terminal.isLive) return terminal.status(`${detail}: ${store}`);
    const timeMs = performance.now();
    if (store !== logged.store) terminal.line(`measuring ${store}`);
    else if (timeMs - logged.timeMs >= logMs) terminal.line(`  ${detail}`);
    else return;
    logged = { store, timeMs };
  };
}

function writeReport(report: BenchReport, directory: string): void {
  try {
    replaceFile(join(directory, benchFile), `${JSON.stringify(report, null, 2)}\n`);
  } catch (error) {
    throw reportError(error);
  }
}
