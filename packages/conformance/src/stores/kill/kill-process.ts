/** Runs a script of writes in a child process that is killed partway through. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable, Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { serialize } from "node:v8";
import { CannotRunError } from "../../subject/cannot-run-error.ts";
import { childNodeOptions } from "../child-node-options.ts";
import { noteProgress } from "../leaks/requirement-scope.ts";
import type { StoreContext } from "../../subject/subject.ts";
import type { SubjectSource } from "../../subject/subject-source.ts";
import type { Script } from "./script.ts";

/** The published package contains JavaScript instead of TypeScript. */
const child = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "./child.ts" : "./child.js", import.meta.url),
);

/** After this, an import that hangs in the child counts against the timeout. */
const maxStartUpSeconds = 120;

/**
 * Running children, killed when this process exits. If it is killed first, they see their stdin
 * close.
 */
const present = new Set<ChildProcess>();

/**
 * Starts a child process that opens the store with the subject's `reopen` and runs the script. The
 * child dies by SIGKILL at the script's crash point, or when the signal aborts. Resolves to the
 * number of acknowledged calls per client. Throws a CannotRunError if the child ends any other way.
 */
export async function killProcess(
  source: SubjectSource,
  { directory, seed }: StoreContext,
  script: Script,
  signal: AbortSignal,
): Promise<readonly number[]> {
  const running = spawn(process.execPath, [...childNodeOptions(), child, directory, String(seed)], {
    stdio: ["pipe", "ignore", "pipe", "pipe", "pipe"],
  });
  if (present.size === 0) process.once("exit", killAll);
  present.add(running);
  const kill = (): void => void running.kill("SIGKILL");
  signal.addEventListener("abort", kill);
  if (signal.aborted) kill();
  const endStartUp = countStartUpAsProgress();
  try {
    const [stdin, , stderr, answers, orders] = running.stdio as readonly unknown[] as [
      Writable,
      null,
      Readable,
      Readable,
      Writable,
    ];
    for (const pipe of [stdin, orders]) pipe.on("error", () => {}); // the child may have exited
    orders.end(serialize({ source, script }));
    answers.once("readable", endStartUp);
    const [answered, errorOutput, [, by]] = await Promise.all([
      collect(answers),
      collect(stderr),
      once(running, "close") as Promise<[code: number | null, signal: string | null]>,
    ]);
    signal.throwIfAborted();
    // On Windows, a process that kills itself ends with status 1 and no signal.
    if (by !== "SIGKILL" && !/^crashing$/m.test(answered)) {
      const why = reasonOf(answered, errorOutput);
      throw new CannotRunError(
        `the child process for the kill test exited before its crash point: ${why}`,
      );
    }
    return script.clients.map((_, client) => countOf(answered, client));
  } finally {
    endStartUp();
    signal.removeEventListener("abort", kill);
    present.delete(running);
    if (present.size === 0) process.off("exit", killAll);
  }
}

/**
 * Starting Node and compiling the subject is the suite's work, so it must not use up the store's
 * timeout. Returns a function to call when the child has loaded the subject.
 */
export function countStartUpAsProgress(): () => void {
  let seconds = 0;
  const timer = setInterval(() => {
    if (++seconds <= maxStartUpSeconds) noteProgress();
  }, 1_000);
  return () => clearInterval(timer);
}

function killAll(): void {
  for (const running of present) running.kill("SIGKILL");
}

/** The error that the child reported. If Node itself crashed, the error line in its stderr. */
function reasonOf(answered: string, stderr: string): string {
  const reason = /^error (.+)$/m.exec(answered)?.[1];
  return reason ?? /^\w*Error\b.*$/m.exec(stderr)?.[0] ?? stderr.trim().split("\n").at(-1) ?? "";
}

async function collect(stream: Readable): Promise<string> {
  const chunks: string[] = [];
  for await (const chunk of stream.setEncoding("utf8")) {
    noteProgress();
    chunks.push(String(chunk));
  }
  return chunks.join("");
}

/** The child writes one line with the client's number for each acknowledged call. */
function countOf(answers: string, client: number): number {
  return answers.split("\n").filter((line) => line === String(client)).length;
}
