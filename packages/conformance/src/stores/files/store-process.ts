/** Runs jobs on a store in another process, where a crash or a hang of its engine does no harm. */

import type { Child, ChildStarter } from "../children/start-child.ts";
import type { Job, Reply, Result } from "./messages.ts";

/** Visits share a process for as long as it lives, because starting one costs more than a visit. */
export class StoreProcess {
  readonly #store: ChildStarter;
  readonly #signal: AbortSignal;
  #child: Child<Job> | undefined;
  #onResult: (result: Result) => void = () => {};

  constructor(store: ChildStarter, signal: AbortSignal) {
    this.#store = store;
    this.#signal = signal;
  }

  /** @param limitMs Kills the process if the job takes longer, not counting the process's start. */
  async run(job: Job, limitMs?: number): Promise<Result> {
    const child = (this.#child ??= await this.#start(job));
    const timer = limitMs === undefined ? undefined : setTimeout(() => void child.stop(), limitMs);
    const result = await new Promise<Result>((resolve) => {
      this.#onResult = resolve;
      void child.ended.then(({ description }) => resolve({ error: description, hasDied: true }));
      child.send(job);
    });
    clearTimeout(timer);
    if (result.hasDied === true || job.type === "lifecycle") await this.stop();
    this.#signal.throwIfAborted();
    return result;
  }

  /** The next job gets a new process. */
  async stop(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    await child?.stop();
  }

  async #start({ type }: Job): Promise<Child<Job>> {
    const isObserved = type === "lifecycle";
    const path = isObserved ? "./observer-child.ts" : "./store-child.ts";
    return await this.#store.startChild<Job, Reply>(new URL(path, import.meta.url), {
      onReply: (reply) => {
        if (reply !== "progress") this.#onResult(reply);
      },
      // The observer must first kill its own child, which may be paused.
      endsItself: isObserved,
    });
  }
}
