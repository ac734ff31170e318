/** Lets requests that are in flight be reported before a signal terminates the process. */

import { setTimeout as sleep } from "node:timers/promises";
import { stopSignals } from "./first-signal.ts";

/** A store that hangs must not keep the user waiting. */
const longestDelayMs = 3_000;

const unanswered =
  "engenho: interrupted before the store had answered, so more may have changed than is shown";

/**
 * It keeps listening between two pieces of work, because Node drops a signal that has arrived when
 * its last listener is removed.
 */
export class SignalDelay {
  readonly #log: (line: string) => void;
  readonly #interruption = new AbortController();
  #state: "unused" | "listening" | "ended" = "unused";
  #work: Promise<unknown> = Promise.resolve();

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  async run(work: (interruption: AbortSignal) => Promise<void>): Promise<void> {
    if (this.#state === "unused") {
      this.#state = "listening";
      for (const signal of stopSignals) process.on(signal, this.#onSignal);
    }
    const working = work(this.#interruption.signal);
    this.#work = Promise.allSettled([working]);
    await this.#work;
    // The command must not go on while the signal is sent again.
    if (this.#interruption.signal.aborted) await sleep(2 ** 31 - 1);
    await working;
  }

  /** Leaves signals to other listeners, or to their default. */
  end(): void {
    this.#state = "ended";
    for (const signal of stopSignals) process.off(signal, this.#onSignal);
  }

  readonly #onSignal = (signal: NodeJS.Signals): void => {
    if (!this.#interruption.signal.aborted) void this.#terminate(signal);
  };

  async #terminate(signal: NodeJS.Signals): Promise<void> {
    this.#interruption.abort();
    const hasEnded = this.#work.then(() => true);
    if (!(await Promise.race([hasEnded, sleep(longestDelayMs, false)]))) this.#log(unanswered);
    this.end();
    process.kill(process.pid, signal);
  }
}
