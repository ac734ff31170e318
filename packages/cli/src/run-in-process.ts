/** Connects the command to the streams and signals of this process, and runs it. */

import { maskSecrets } from "@engenho/sdk/internal";
import { SignalDelay } from "./terminal/delay-signals.ts";
import { onFirstSignal } from "./terminal/first-signal.ts";
import { main } from "./main.ts";
import { untilRoom } from "./terminal/until-room.ts";
import { visible } from "./terminal/visible.ts";

// A closed pipe (`| head`) ends a watch, but must not interrupt an apply or delete.
const ended = Promise.withResolvers<void>();
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code === "EPIPE") ended.resolve();
  else process.exit(1);
});
process.stderr.on("error", () => undefined);

const log = (line: string): void => void process.stderr.write(`${line}\n`);
let divertedLog: typeof log | undefined;

// The backends' warnings are for the user, so they look like the command's own, and --no-warnings
// does not hide them. Node prints all others, and has no listener with that flag.
const nodeListeners = process.listeners("warning");
process.removeAllListeners("warning");
process.on("warning", (warning: NodeJS.ErrnoException) => {
  if (warning.code?.startsWith("ENGENHO_") === true)
    (divertedLog ?? log)(`warning: ${visible(maskSecrets(warning.message))}`);
  else if (divertedLog === undefined) for (const listener of nodeListeners) listener(warning);
});

const signalDelay = new SignalDelay(log);

function untilInterrupted(): Promise<void> {
  onFirstSignal(process, () => ended.resolve());
  signalDelay.end();
  return ended.promise;
}

/** Truncates the line, because only the last row of a wrapped line could be erased. */
function status(line: string): void {
  process.stderr.write(`\r\u001b[K${line.slice(0, (process.stderr.columns || 80) - 1)}`);
}

process.exitCode = await main(process.argv.slice(2), {
  print: (line) => void process.stdout.write(`${line}\n`),
  drained: (signal) => untilRoom(process.stdout, signal),
  log,
  divertProcessWarnings: (target) => void (divertedLog = target),
  ...(process.stderr.isTTY && process.env["TERM"] !== "dumb" && { status }),
  environment: process.env,
  untilInterrupted,
  delaySignals: (work) => signalDelay.run(work),
});

// A connection that a plugin left open must not keep a finished command running. The timer does not
// delay a clean exit.
process.stdout.write("", () => {
  process.stderr.write("", () => setTimeout(() => process.exit(), 1_000).unref());
});
