/** Starts the process that measures a store, follows it, and always ends it. */

import { type Child, startChild } from "../stores/children/start-child.ts";
import { isSkip } from "../stores/skip-signal.ts";
import { formatDuration, settleWithin } from "../stores/timing/deadline.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine } from "../subject/error-line.ts";
import { safeName, safeText } from "../subject/safe-text.ts";
import { placeOf, scratchAddressOf } from "../subject/store-place.ts";
import { sourceOf } from "../subject/subject-source.ts";
import type { Subject } from "../subject/subject.ts";
import type { Figures } from "./measures.ts";
import type { BenchReply, BenchRequest, Failure, Progress, StorePair } from "./messages.ts";

export type Outcome = { readonly figures: Figures } | { readonly failure: Failure };

interface Job {
  readonly subject: Subject;
  readonly warmUp: StorePair;
  readonly measured: StorePair;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: Progress) => void;
}

/** How long a process gets to close its store, so that no write lands after the clean-up. */
const stopMs = 3_000;

/** A restore shows no progress, and may take this many times as long as filling the store did. */
const longCallFactor = 3;

/** Rejects with the signal's reason if it aborts. */
export async function measureInChild(job: Job): Promise<Outcome> {
  const { subject, warmUp, measured, timeoutMs, signal } = job;
  const outcome = Promise.withResolvers<Outcome>();
  const fail = (message: string): void => outcome.resolve({ failure: { message, errors: [] } });
  const idle = new IdleTimer(timeoutMs, fail);
  const onReply = (reply: BenchReply): void => {
    if (reply.type !== "progress") return outcome.resolve(reply);
    idle.note(reply.progress);
    job.onProgress(reply.progress);
  };

  const kill = new AbortController();
  let stop = (): void => kill.abort(signal.reason);
  const onAbort = (): void => stop();
  signal.throwIfAborted();
  signal.addEventListener("abort", onAbort);
  try {
    const child = await startMeasuring(subject, measured.original, onReply, kill.signal);
    stop = () => {
      child.send({ type: "stop" });
      void settleWithin(outcome.promise, stopMs).then(() => kill.abort());
    };
    void child.ended.then(({ description }) => fail(`${idle.step}: ${description}`));
    idle.note({ step: idle.step });
    child.send({ type: "measure", warmUp, measured });
    const result = await outcome.promise;
    await child.stop();
    signal.throwIfAborted();
    return result;
  } finally {
    signal.removeEventListener("abort", onAbort);
    idle.stop();
  }
}

async function startMeasuring(
  subject: Subject,
  directory: string,
  onReply: (reply: BenchReply) => void,
  signal: AbortSignal,
): Promise<Child<BenchRequest>> {
  const source = sourceOf(subject);
  if (source === undefined) throw new TypeError("a child process cannot load this subject");
  const context = { directory, seed: 1, step: () => {} };
  const proof = { scratchAddress: scratchAddressOf(subject) };
  const target = { source, directory, seed: 1, place: placeOf(subject, context), proof };
  const entry = new URL("./bench-child.ts", import.meta.url);
  try {
    return await startChild<BenchRequest, BenchReply>(entry, target, { onReply }, signal);
  } catch (error) {
    if (!isSkip(error)) throw error;
    throw new CannotRunError(`${safeName(subject.name)}: ${safeText(errorLine(error))}`);
  }
}

/** Reports a process that makes no progress. */
class IdleTimer {
  step = "starting";
  readonly #timeoutMs: number;
  readonly #onTimeout: (message: string) => void;
  #timer: NodeJS.Timeout | undefined;
  #stepStartMs = 0;
  #fillMs = 0;

  constructor(timeoutMs: number, onTimeout: (message: string) => void) {
    this.#timeoutMs = timeoutMs;
    this.#onTimeout = onTimeout;
  }

  note({ step, done }: Progress): void {
    const now = performance.now();
    if (step !== this.step) this.#stepStartMs = now;
    this.step = step;
    if (done !== undefined) this.#fillMs = Math.max(this.#fillMs, now - this.#stepStartMs);
    // Node's timers hold no more than this.
    const limitMs = Math.min(this.#timeoutMs + longCallFactor * this.#fillMs, 2 ** 31 - 1);
    const message = `${step}: no progress for ${formatDuration(limitMs)}; if it is only slow, raise --timeout`;
    this.stop();
    this.#timer = setTimeout(() => this.#onTimeout(message), limitMs);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}
