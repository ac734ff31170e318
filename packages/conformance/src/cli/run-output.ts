/** The files, the summary and the exit status of a run, however it ends. */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { wholeCommand } from "../report/replay-command.ts";
import { filesOf } from "../report/report-files.ts";
import { writeReportFiles } from "../report/write-reports.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine } from "../subject/error-line.ts";
import { safeText } from "../subject/safe-text.ts";
import type { Report } from "../verdict/report.ts";
import { judgeRun, type StopSignal } from "../verdict/verdict.ts";
import type { Arguments } from "./parse-arguments.ts";
import { removeReports, reportError } from "./report-directory.ts";
import { summaryLines } from "./summary.ts";
import type { Terminal } from "./terminal.ts";

/** A run that has begun. */
export interface FollowedRun {
  readonly parsed: Arguments;
  /** The absolute path of `--report`. */
  readonly directory: string | undefined;
  /** Returns what it has found so far. */
  readonly report: () => Report;
}

/**
 * Whatever changes the exit status also writes the files again, so the two always agree. Every
 * method is synchronous, because a process that is exiting cannot wait.
 */
export class RunOutput {
  /** Whether the run may have stores, which it removes once {@link RunOutput.stopping} aborts. */
  hasStores: boolean = false;
  readonly #terminal: Terminal;
  readonly #printError: (line: string) => void;
  readonly #stopping = new AbortController();
  #run: FollowedRun | undefined;
  #breakOff: Pick<Report, "error" | "signal"> = {};
  #canWrite = true;
  #hasFinished = false;

  constructor(terminal: Terminal, printError: (line: string) => void) {
    this.#terminal = terminal;
    this.#printError = printError;
  }

  /** Aborts when the run breaks off. */
  get stopping(): AbortSignal {
    return this.#stopping.signal;
  }

  follow(run: FollowedRun): void {
    this.#run = run;
  }

  /** Records the first error that keeps the run from finishing. The caller prints it. */
  fail(error: unknown): void {
    const line = error instanceof CannotRunError ? error.message : errorLine(error);
    this.#stop({ error: safeText(line) });
  }

  interrupt(signal: StopSignal): void {
    this.#stop({ signal });
  }

  /** Writes the files with what the run has found so far. */
  write(): void {
    try {
      this.#writeFiles();
    } catch (cause) {
      const error = safeText(reportError(cause).message);
      if (this.#canWrite) this.#printError(`conformance: cannot run: ${error}`);
      this.#canWrite = false;
      this.#breakOff = { error, ...this.#breakOff };
    }
  }

  /** Writes the files and prints the summary, unless it has done so. Returns the exit status. */
  finish(): number {
    if (this.#run !== undefined && !this.#hasFinished) {
      this.#hasFinished = true;
      this.write();
      this.#summarize(this.#run);
    }
    return judgeRun({ subjects: [], ...this.#run?.report(), ...this.#breakOff }).exitStatus;
  }

  #stop(reason: Pick<Report, "error" | "signal">): void {
    this.#breakOff = { ...reason, ...this.#breakOff };
    // Removing the stores can take longer than a CI server waits.
    this.write();
    this.#stopping.abort();
  }

  #writeFiles(): void {
    if (this.#run?.directory === undefined) return;
    const { directory, parsed, report } = this.#run;
    try {
      // A build step may have removed it since the start.
      mkdirSync(directory, { recursive: true });
      writeReportFiles({ ...report(), ...this.#breakOff }, directory, parsed.formats);
    } catch (error) {
      // Those that were written have a verdict that no longer holds.
      removeReports(directory, filesOf(parsed.formats));
      throw error;
    }
  }

  #summarize(run: FollowedRun): void {
    const report = { ...run.report(), ...this.#breakOff };
    const results = report.subjects.flatMap(({ requirements }) => requirements);
    // The line on stderr says everything about a run that could not start.
    if (this.#breakOff.error !== undefined && results.every(({ notRun }) => notRun)) return;
    const { reportDirectory, formats, verbose } = run.parsed;
    const [firstFile = ""] = filesOf(formats);
    const hasFiles = reportDirectory !== undefined && this.#canWrite;
    const lines = summaryLines(report, {
      paint: this.#terminal.paint,
      columns: this.#terminal.columns,
      reportPath: hasFiles ? join(reportDirectory, firstFile) : undefined,
      verbose,
      // `npm start` adds --quick by itself, and names a shorter command than its own.
      wholeRun: process.env["ENGENHO_WHOLE_RUN"] ?? wholeCommand(report, report.subjects),
    });
    this.#terminal.status("");
    for (const line of lines) this.#terminal.line(line);
  }
}
