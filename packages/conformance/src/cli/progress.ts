/** Shows a run's progress: each new cause of failure, and a status line or periodic log lines. */

import { rootCauseOf } from "../report/failure-groups.ts";
import { failureText } from "../report/failure-text.ts";
import { outcomeWords } from "../report/wording.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { Executor } from "../run/executor.ts";
import { applicable, type RunEvent } from "../run/run-subject.ts";
import type { Task } from "../run/schedule.ts";
import { safeName } from "../subject/safe-text.ts";
import { outcomeOf, type RequirementOutcome } from "../verdict/outcome.ts";
import type { RequirementReport } from "../verdict/report.ts";
import type { Terminal } from "./terminal.ts";
import { TimeLeft } from "./time-left.ts";

export interface Progress {
  observe(event: RunEvent): void;
  /** Returns an executor whose running requirements appear in the status. */
  follow(executor: Executor): Executor;
  /** Removes the status line. */
  stop(): void;
}

/** Returns the command that repeats a result of the named subject. */
export type Replay = (subject: string, result: RequirementReport) => string | undefined;

const statusIntervalMs = 100;
const logIntervalMs = 10_000;

const minuteMs = 60_000;

/** A run with more time left than this gets the advice below, once. */
const longRunMs = 10 * minuteMs;
const longRunAdvice =
  "This run will be long. --smoke and --quick are shorter, and a higher --max-handles speeds up a distant server.";

/** How many running requirements the status names. */
const mostNamed = 4;

/**
 * With `verbose`, prints every result, the requirements that do not apply, and the stacks and calls
 * of failures.
 *
 * @param selected The requirements of the run. Without them, the status has no time left.
 */
export function createProgress(
  terminal: Terminal,
  verbose: boolean,
  replay: Replay = () => undefined,
  selected: readonly Requirement[] = [],
): Progress {
  const { paint } = terminal;
  let subject = "";
  let count = 0;
  let done = 0;
  let failed = 0;
  let notApplicable = 0;
  let started = 0;
  let followed: Executor | undefined;
  let callsBefore = 0;
  let timeLeft: TimeLeft | undefined;
  let hasAdvised = false;
  let timer: NodeJS.Timeout | undefined;
  /** The failures so far. */
  let shown: RequirementReport[] = [];

  /** The tasks in progress, oldest first. */
  const running = new Set<Task>();

  const isRepeating = (): boolean => [...running].some(({ isRepeat }) => isRepeat);
  const state = (): string => {
    const failures = failed === 0 ? "" : `, ${failed} failed`;
    const others = notApplicable === 0 ? "" : `, ${notApplicable} not applicable`;
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    return `${safeName(subject)}: ${done}/${count} checked${failures}${others}, ${seconds} s${describeLeft(leftMs())}${runningText()}`;
  };
  const leftMs = (): number | undefined =>
    running.size === 0 || isRepeating()
      ? undefined
      : timeLeft?.estimate(performance.now() - started);
  const runningText = (): string => {
    const ids = [...new Set([...running].map(({ requirement }) => requirement.id))];
    if (ids.length === 0) return "";
    const more = ids.length > mostNamed ? ` and ${ids.length - mostNamed} more` : "";
    // One long check can keep the other counts still for minutes.
    const calls = (followed?.callsMade() ?? 0) - callsBefore;
    const named = ids.slice(0, mostNamed).join(", ") + more;
    const activity = isRepeating() ? `repeating ${named} alone` : `running ${named}`;
    return `, ${calls.toLocaleString("en")} calls; ${activity}`;
  };
  const show = (): void => {
    if (!hasAdvised && (leftMs() ?? 0) > longRunMs) {
      hasAdvised = true;
      terminal.line(paint.dim(longRunAdvice));
    }
    if (terminal.isLive) terminal.status(state());
    else terminal.line(state());
  };
  const stop = (): void => {
    clearInterval(timer);
    terminal.status("");
  };
  const showReplay = (report: RequirementReport): void => {
    const command = replay(subject, report);
    if (command !== undefined) terminal.line(paint.dim(`    ${command}`));
  };
  const showFailure = (report: RequirementReport): void => {
    const { explanation } = report;
    const cause = rootCauseOf(report, shown);
    const isRepeated = shown.some((each) =>
      explanation === undefined
        ? rootCauseOf(each, shown) === cause
        : each.explanation?.cause === explanation.cause,
    );
    shown.push(report);
    if (isRepeated) return;
    const head = `${safeName(subject)}: ${paint.red("failed")} ${idsOf(report)}`;
    terminal.line(`${head} ${explanation?.summary ?? report.message}`);
    showReplay(report);
  };
  const showResult = ({ report, details }: RequirementOutcome): void => {
    terminal.line(resultLine(terminal, report));
    if (details !== undefined) terminal.line(details.replace(/^/gm, "    "));
    if (report.status === "failed") showReplay(report);
  };
  const showNotApplicable = (reasons: Readonly<Record<string, string>> = {}): void => {
    for (const [id, reason] of Object.entries(reasons)) {
      terminal.line(`${paint.yellow(outcomeWords["not-applicable"])} ${id}: ${reason}`);
    }
  };

  return {
    stop,
    follow: (executor) => ({
      settings: executor.settings,
      processes: executor.processes,
      concurrency: executor.concurrency,
      splitsScenarios: executor.splitsScenarios,
      takeErrors: () => executor.takeErrors(),
      callsMade: () => executor.callsMade(),
      run(prepared, task, signal) {
        followed = executor;
        running.add(task);
        timeLeft ??= new TimeLeft(applicable(selected, prepared), executor.settings);
        timeLeft.start(task, performance.now() - started);
        return executor.run(prepared, task, signal).finally(() => {
          running.delete(task);
          timeLeft?.end(task);
        });
      },
    }),
    observe(event) {
      switch (event.type) {
        case "subject-start":
          subject = event.subject;
          count = event.count;
          notApplicable = event.notApplicable;
          callsBefore = followed?.callsMade() ?? 0;
          done = 0;
          failed = 0;
          started = performance.now();
          shown = [];
          timeLeft = undefined;
          show();
          if (verbose) showNotApplicable(event.notApplicableReasons);
          timer = setInterval(show, terminal.isLive ? statusIntervalMs : logIntervalMs);
          break;
        case "requirement-end": {
          const { report } = event.outcome;
          timeLeft?.finish(report.id);
          done++;
          if (report.notApplicable === true) notApplicable++;
          if (report.status === "failed") failed++;
          if (verbose) showResult(event.outcome);
          else if (report.status === "failed") showFailure(report);
          else if (report.notJudged === true)
            terminal.line(
              `${safeName(subject)}: ${paint.yellow("inconclusive")} ${report.id} ${report.message}`,
            );
          break;
        }
        case "subject-end":
          stop();
          if (!terminal.isLive) terminal.line(state());
          break;
      }
    },
  };
}

function idsOf(report: RequirementReport): string {
  const { id, violates = id, inSetUp, explanation } = report;
  const { violated } = failureText({ headline: undefined, first: report, others: [] });
  const named = explanation === undefined ? violates : violated?.id;
  if (named === undefined) return `(found by ${id})`;
  if (named !== id) return `${named} (found by ${id})`;
  return inSetUp === true ? `while preparing ${id}` : id;
}

function describeLeft(leftMs: number | undefined): string {
  if (leftMs === undefined) return "";
  return leftMs < minuteMs
    ? ", under 1 min left"
    : `, about ${Math.round(leftMs / minuteMs)} min left`;
}

function resultLine({ paint }: Terminal, report: RequirementReport): string {
  const outcome = outcomeOf(report);
  const colour = { passed: paint.green, failed: paint.red }[outcome as string] ?? paint.yellow;
  const status = colour(outcomeWords[outcome].padEnd(outcomeWords["not-applicable"].length));
  const message = report.message === undefined ? "" : `: ${report.message}`;
  return `${status} ${report.id} ${report.level} ${report.title} ${paint.dim(`${report.durationMs} ms`)}${message}`;
}
