/** Runs jobs on a store in another process, where a crash or a hang of its engine does no harm. */

import type { ChildProcess } from "node:child_process";
import { killGroups } from "../../subject/program/process-signals.ts";
import { countStartUpAsProgress } from "../kill/kill-process.ts";
import { noteProgress } from "../leaks/requirement-scope.ts";
import { forkChild } from "./fork-child.ts";
import type { Reply, Request, Result, Target } from "./messages.ts";

interface Running {
  readonly child: ChildProcess;
  /** Resolves to a description of how it ended. */
  readonly ended: Promise<string>;
  readonly kill: () => void;
}

/** Visits share a process for as long as it lives, because starting one costs more than a visit. */
export class StoreProcess {
  readonly #target: Target;
  readonly #signal: AbortSignal;
  #running: Running | undefined;

  constructor(target: Target, signal: AbortSignal) {
    this.#target = target;
    this.#signal = signal;
  }

  /** @param limitMs Kills the process if the job takes longer, not counting the process's start. */
  async run(job: Request["job"], limitMs?: number): Promise<Result> {
    this.#signal.throwIfAborted();
    const { child, ended, kill } = (this.#running ??= this.#start(job));
    const endStartUp = countStartUpAsProgress();
    let timer: NodeJS.Timeout | undefined;
    const answer = Promise.withResolvers<Result>();
    const onReply = (reply: Reply): void => {
      endStartUp();
      noteProgress();
      if (reply === "loaded" && limitMs !== undefined) timer = setTimeout(kill, limitMs);
      if (typeof reply !== "string" && !("helpers" in reply)) answer.resolve(reply);
    };
    child.on("message", onReply);
    // If the message cannot be sent, the process has ended.
    child.send({ target: this.#target, job } satisfies Request, () => {});
    const result = await Promise.race([answer.promise, ended]);
    endStartUp();
    clearTimeout(timer);
    child.off("message", onReply);
    noteProgress();
    if (typeof result === "string" || job.type === "lifecycle") await this.stop();
    this.#signal.throwIfAborted();
    return typeof result === "string" ? { error: result, hasDied: true } : result;
  }

  /** The next job gets a new process. */
  async stop(): Promise<void> {
    const running = this.#running;
    if (running === undefined) return;
    this.#running = undefined;
    this.#signal.removeEventListener("abort", running.kill);
    running.kill();
    await running.ended;
  }

  #start({ type }: Request["job"]): Running {
    const child = forkChild(type === "visit" ? "store" : "observer");
    // Only the observer listens for checkpoints.
    child.stdio[4]?.destroy();
    const ended = new Promise<string>((resolve) => {
      child.on("error", (error) => resolve(error.message));
      child.on("close", (code, signal) => resolve(`the process ended (${signal ?? code})`));
    });
    // A driver program has its own process group, and may be the one that hangs.
    let helpers: readonly number[] = [];
    child.on("message", (reply: Reply) => {
      if (typeof reply !== "string" && "helpers" in reply) helpers = reply.helpers;
    });
    const kill = (): void => {
      // The observer must first kill its own child, which may be paused.
      if (type === "lifecycle") child.kill("SIGTERM");
      else if (child.pid !== undefined) killGroups([...helpers, child.pid]);
    };
    this.#signal.addEventListener("abort", kill);
    return { child, ended, kill };
  }
}
