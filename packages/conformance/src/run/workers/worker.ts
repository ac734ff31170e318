/** A worker process: loads the subjects, then runs the tasks that the command sends. */

import { Socket } from "node:net";
import { requirements } from "../../requirements/index.ts";
import type { Requirement } from "../../requirements/requirement.ts";
import type { CheckSettings } from "../../stores/check-settings.ts";
import { descriptors, encodeMessage, listenToParent } from "../../stores/children/channel.ts";
import { trackHandles } from "../../stores/leaks/handle-tracker.ts";
import { runOutsideScopes } from "../../stores/leaks/requirement-scope.ts";
import { captureStrayErrors, strayErrorLine } from "../../stores/leaks/stray-errors.ts";
import { callsMade } from "../../stores/timing/last-call.ts";
import { measureSlowness } from "../../stores/timing/machine.ts";
import { startWatchdog } from "../../stores/timing/watchdog.ts";
import { errorLine } from "../../subject/error-line.ts";
import { loadSource } from "../../subject/load-subject.ts";
import { maskOutput } from "../../subject/mask-output.ts";
import type { Subject } from "../../subject/subject.ts";
import { stoppedAttempt } from "../../verdict/attempt.ts";
import { stopSignals } from "../../verdict/verdict.ts";
import { openFirstStore, usableHooks } from "../prepare/prepare-subject.ts";
import { runAttempt } from "../run-attempt.ts";
import type { FromWorker, ToWorker } from "./messages.ts";

type Message<Type> = Extract<ToWorker, { readonly type: Type }>;

interface Loaded {
  readonly subjects: readonly Subject[];
  readonly settings: CheckSettings;
}

const progressMs = 250;

const loaded = Promise.withResolvers<Loaded>();
const running = new Map<number, { cancel: AbortController; done: Promise<void> }>();
const stopping = new AbortController();
const firstOpens = new Map<Subject, Promise<unknown>>();

// Not synchronous, because the command may be paused in a debugger.
const toCommand = new Socket({ fd: descriptors.toParent, readable: false, writable: true });
// The command is gone, which the other pipe reports.
toCommand.on("error", () => {});

const fromCommand = listenToParent((message: ToWorker) => {
  if (message.type === "start") start(message).then(loaded.resolve, refuse);
  else if (message.type === "cancel") running.get(message.task)?.cancel.abort();
  else {
    const cancel = new AbortController();
    const done = run(message, AbortSignal.any([cancel.signal, stopping.signal]))
      .catch(refuse)
      .finally(() => running.delete(message.task));
    running.set(message.task, { cancel, done });
  }
});

// Ctrl-C reaches the whole process group. Clean up, and leave exiting to the command.
for (const signal of stopSignals) process.on(signal, () => stopping.abort());

// The command has finished or died. Either way, remove the stores that are still open.
fromCommand.on("close", () => {
  stopping.abort();
  void Promise.all([...running.values()].map(({ done }) => done)).then(() => process.exit(0));
});

maskOutput();

// Writing to a pipe whose reader has gone is not an error of the subject.
process.stdout.on("error", () => {});
process.stderr.on("error", () => {});

async function start({ sources, settings }: Message<"start">): Promise<Loaded> {
  startWatchdog(settings.timeoutMs);
  captureStrayErrors((error, scope) => {
    send({ type: "stray-error", line: strayErrorLine(error, scope) });
  });
  const subjects: Subject[] = [];
  for (const source of sources) subjects.push(usableHooks(await loadSource(source)).subject);
  trackHandles();
  setInterval(() => send({ type: "calls", count: callsMade() }), progressMs).unref();
  return { subjects, settings: { ...settings, measureSlowness } };
}

async function run(message: Message<"run">, signal: AbortSignal): Promise<void> {
  const { task, options } = message;
  const requirement = requirements.find(({ id }) => id === message.requirement) as Requirement;
  const aborted = new Promise<undefined>((resolve) => {
    if (signal.aborted) resolve(undefined);
    signal.addEventListener("abort", () => resolve(undefined));
  });
  const ready = await Promise.race([aborted, loaded.promise]);
  if (ready === undefined) return send({ type: "attempt", task, attempt: stoppedAttempt });

  const subject = ready.subjects[message.subject] as Subject;
  await openOnce(subject, ready.settings);
  const prepared = { ...message.declared, subject };
  const attempt = await runAttempt(prepared, { ...options, requirement }, ready.settings, signal);
  send({ type: "attempt", task, attempt });
}

/**
 * As in the command's process, the first store is opened outside any check, so that no check owns
 * what a driver makes once for its process. A failure is left for the checks to report.
 */
async function openOnce(subject: Subject, settings: CheckSettings): Promise<void> {
  await firstOpens.getOrInsertComputed(subject, () =>
    openFirstStore(subject, settings).catch(() => {}),
  );
}

function refuse(error: unknown): void {
  send({ type: "cannot-run", reason: errorLine(error) });
}

function send(message: FromWorker): void {
  runOutsideScopes(() => toCommand.write(encodeMessage(message)));
}
