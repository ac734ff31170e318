/** Connects `main` to the process's streams, signals and exit status, and runs it. */

import { currentScope } from "../stores/leaks/requirement-scope.ts";
import { errorDetails, errorLine } from "../subject/error-line.ts";
import { maskOutput } from "../subject/mask-output.ts";
import { safeLines, safeText } from "../subject/safe-text.ts";
import { type StopSignal, stopSignals } from "../verdict/verdict.ts";
import { main } from "./main.ts";
import { RunOutput } from "./run-output.ts";
import { createTerminal } from "./terminal.ts";

/** npm forwards Ctrl-C, so one key press can arrive twice within this time. */
const repeatedSignalMs = 1_000;

/** Whether the command chose to exit. A subject that calls `process.exit(0)` must not pass. */
let isExiting = false;
let firstSignalMs: number | undefined;

maskOutput();
const terminal = createTerminal(process.stdout, process.env);
const output = new RunOutput(terminal, printError);

process.on("exit", () => {
  if (isExiting) return;
  // After a signal, this is a handler of the subject's own.
  const error = new Error("the subject called process.exit()");
  fixStatus(firstSignalMs === undefined ? breakOff(error) : output.finish());
});
// The event loop is empty although the run has not finished.
process.on("beforeExit", () => {
  if (isExiting) return;
  const reason = "importing the subject or calling open() never finished";
  exitNow(breakOff(new Error(`${reason}: a promise was left pending`)));
});
// The runner replaces these two while requirements run.
process.on("unhandledRejection", onUncaught);
process.on("uncaughtException", onUncaught);
for (const signal of stopSignals) process.on(signal, () => onSignal(signal));
process.stdout.on("error", onStreamError);
process.stderr.on("error", onStreamError);

void main(process.argv.slice(2), terminal, printError, output).then(exit, fail);

function onSignal(signal: StopSignal): void {
  if (firstSignalMs !== undefined) {
    if (performance.now() - firstSignalMs > repeatedSignalMs) exitNow(output.finish());
    return;
  }
  output.interrupt(signal);
  firstSignalMs = performance.now();
  if (!output.hasStores) return exitNow(output.finish());
  terminal.line("Stopping and removing test stores. Press Ctrl-C again to exit at once.");
}

function onUncaught(error: unknown): void {
  // A cancelled check may still be running into its closed stores.
  if (currentScope() === undefined) fail(error);
}

/**
 * If the reader closes the pipe (`| head`), the run finishes with its real status. A run that is
 * already stopping, as after its terminal was closed, goes on removing its stores.
 */
function onStreamError(error: NodeJS.ErrnoException): void {
  if (error.code !== "EPIPE" && !output.stopping.aborted) fail(error);
}

function printError(line: string): void {
  process.stderr.write(`${line}\n`);
}

/** Reports an error that `main` does not see, and returns the exit status. */
function breakOff(error: unknown): number {
  output.fail(error);
  const status = output.finish();
  printError(`conformance: cannot run: ${safeText(errorLine(error))}`);
  return status;
}

function fail(error: unknown): void {
  const status = breakOff(error);
  if (process.argv.includes("--verbose")) printError(safeLines(errorDetails(error)));
  exit(status);
}

/**
 * Exits once the output is flushed. Handles that a subject leaked must not keep the process alive.
 */
function exit(status: number): void {
  process.stdout.write("", () => process.stderr.write("", () => exitNow(status)));
}

function exitNow(status: number): void {
  fixStatus(output.stopping.aborted ? output.finish() : status);
  try {
    process.exit();
  } catch {
    // An exit listener of the subject threw. A second call runs no listeners.
    process.exit();
  }
}

/** The subject's exit listeners run later, and may set `exitCode` or call `process.exit(0)`. */
function fixStatus(status: number): void {
  isExiting = true;
  process.exitCode = status;
  // `process.exit` ends with a call of this undocumented method.
  const reallyExit = Reflect.get(process, "reallyExit") as (status: number) => never;
  Reflect.set(process, "reallyExit", () => reallyExit.call(process, status));
}
