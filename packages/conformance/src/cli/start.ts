/** Connects `main` to the process's streams, signals and exit status, and runs it. */

import { writeSync } from "node:fs";
import { errorDetails, errorLine } from "../subject/error-line.ts";
import { currentScope } from "../stores/leaks/requirement-scope.ts";
import { interrupt } from "./interruption.ts";
import { main } from "./main.ts";
import { redact } from "./secrets.ts";
import { createTerminal } from "./terminal.ts";

/** npm forwards Ctrl-C, so one key press can arrive twice within this time. */
const repeatedSignalMs = 1_000;

/** Whether the command chose to exit. A subject that calls `process.exit(0)` must not pass. */
let isExiting = false;
let firstSignal: { readonly status: number; readonly time: number } | undefined;

const terminal = createTerminal(process.stdout, process.env);

process.on("exit", () => {
  if (!isExiting) refuse("the subject called process.exit()");
});
// The event loop is empty although the run has not finished.
process.on("beforeExit", () => {
  if (isExiting) return;
  refuse("importing the subject or calling open() never finished: a promise was left pending");
  exitNow(2);
});
// The runner replaces these two while requirements run.
process.on("unhandledRejection", onUncaught);
process.on("uncaughtException", onUncaught);
process.on("SIGINT", () => onSignal(130));
process.on("SIGTERM", () => onSignal(143));
// If the reader closes the pipe (`| head`), finish the run and exit with its real status.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code !== "EPIPE") fail(error);
});

void main(process.argv.slice(2), terminal, printError).then(exit, fail);

function onSignal(status: number): void {
  if (firstSignal !== undefined) {
    if (performance.now() - firstSignal.time > repeatedSignalMs) exitNow(status);
    return;
  }
  firstSignal = { status, time: performance.now() };
  if (!interrupt()) return exitNow(status);
  terminal.line("Stopping and removing test stores. Press Ctrl-C again to exit at once.");
}

function onUncaught(error: unknown): void {
  // A cancelled check may still be running into its closed stores.
  if (currentScope() === undefined) fail(error);
}

function printError(line: string): void {
  process.stderr.write(`${redact(line)}\n`);
}

function refuse(reason: string): void {
  isExiting = true;
  writeSync(2, `conformance: cannot run: ${reason}\n`);
  process.exitCode = 2;
}

function fail(error: unknown): void {
  printError(`conformance: cannot run: ${errorLine(error)}`);
  if (process.argv.includes("--verbose")) printError(errorDetails(error));
  exit(2);
}

/**
 * Exits once the output is flushed. Handles that a subject leaked must not keep the process alive.
 */
function exit(status: number): void {
  const final = firstSignal?.status ?? status;
  process.stdout.write("", () => process.stderr.write("", () => exitNow(final)));
}

function exitNow(status: number): void {
  isExiting = true;
  process.exit(status);
}
