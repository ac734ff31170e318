/** Repeats a call of the author's client, with time limits and pauses. */

import { setMaxListeners } from "node:events";
import { boundedCall } from "../../backend/async/bounded-call.ts";
import { CallsInFlight } from "../../backend/async/calls-in-flight.ts";
import type { Clock } from "../../backend/async/clock.ts";
import { pause } from "../../backend/async/sleep.ts";
import { BackendError, type Outcome } from "../../contract/index.ts";
import { failureOf, isRefusal, isUnreachable } from "./client-errors.ts";
import type { HistoryGuard, Reader } from "./history-guard.ts";
import { RetryQueue, type Ticket } from "./retry-queue.ts";

/**
 * The time limits of the first attempts, in milliseconds. They are short, to replace a dead
 * connection.
 */
const firstTimeoutsMs = [4_000, 10_000];
const laterTimeoutMs = 60_000;

/**
 * The longest pause before each attempt. Up to half is left out at random, so that throttled
 * clients do not return together. That outlasts three to six seconds of throttling. The first pause
 * is short, because calls that have failed together take it one after another.
 */
const pausesMs = [0, 0, 20, 160, 400, 800, 1_600, 3_200];

/** Its pause is too short to wait out a rate limit, so a success suggests that there is none. */
const firstQueuedAttempt = 2;

/**
 * The handle is silent for at most this much of a pause. Its other calls can pass during the rest,
 * and a guard's check is never older. It also sets the lowest rate limit: one request in this time.
 */
const longestSilenceMs = 1_000;

/** A call gets more attempts than this only until it has used up `retryMs`. */
const leastAttempts = 3;
const retryMs = 8_000;

/** A server that is down is not throttling, so longer pauses would only delay the error. */
const attemptsIfDown = 4;

/** A check takes a few requests, so even a lossy network soon allows one without a failure. */
const maxChecks = 16;

/**
 * A rate limit may admit each check, and refuse the call right after it. This attempt checks twice
 * in a row, so that such a limit refuses a read too.
 */
const probingAttempt = 5;

/** Random failures seldom refuse this many reads in a row, each sent right after an answer. */
const refusalsWithoutBurst = 6;
const rightAfterMs = 10;

/** How long `close` lets aborted calls finish, in milliseconds. */
const lastCallsMs = 1_000;

/** Reads whose answers count only if they all come from one server. */
export interface Check {
  /** That of the guarded call, if there is one. */
  readonly ticket?: Ticket;
  /** The pause after each answer, since that may have taken the server's only free request. */
  pauseMs: number;
  /** Whether the pause comes before each read instead, so that no failover can hide in it. */
  pausesFirst?: boolean;
  /** The epoch of the first attempt that was answered. Those that failed before it read nothing. */
  epoch?: number | undefined;
  /** Whether one of its reads has failed, so that the server may be throttling. */
  hasFailed?: boolean;
}

/** One call of the author's client. */
export interface Call<T> {
  readonly method: string;
  /** For error messages. */
  readonly argument: string;
  readonly run: (signal: AbortSignal) => Promise<T>;
  /** How much longer than a small call it may take, in milliseconds. */
  readonly extraMs?: number;
  readonly guard?: HistoryGuard | undefined;
  /** The check that this read belongs to. */
  readonly check?: Check | undefined;
}

/** How far a guarded call has got. */
interface Round {
  readonly attempt: number;
  readonly silenceMs: number;
  /** How many checks of this attempt a failure has voided. They lengthen the pause too. */
  readonly voided: number;
}

export class Sender {
  /** See `Requests.epoch`. */
  epoch = 0;
  readonly queue: RetryQueue;
  readonly #clock: Clock;
  readonly #readerFor: (check: Check) => Reader;
  readonly #closing = new AbortController();
  readonly #inFlight = new CallsInFlight();
  /** The calls in flight. On one connection, a small one waits behind a large one. */
  readonly #calls = new Set<Call<unknown>>();
  #answeredAt = -Infinity;
  #hasSentSinceAnswer = true;
  /** How many reads have failed right after an answer, since a request last succeeded there. */
  #refusalsAfterAnswer = 0;
  /** Whether a call has succeeded since the last one that was denied. */
  #isLoggedIn = false;

  constructor(clock: Clock, readerFor: (check: Check) => Reader) {
    this.queue = new RetryQueue(clock);
    this.#clock = clock;
    this.#readerFor = readerFor;
    setMaxListeners(0, this.#closing.signal);
  }

  async send<T>(call: Call<T>): Promise<T> {
    const { check } = call;
    const ticket = check?.ticket ?? Symbol(call.method);
    const { pauseMs = 0, pausesFirst = false } = check ?? {};
    try {
      if (pauseMs > 0 && pausesFirst) await this.pause(pauseMs);
      const result = await this.#repeat(call, ticket);
      if (pauseMs > 0 && !pausesFirst) await this.pause(pauseMs);
      return result;
    } finally {
      if (ticket !== check?.ticket) this.queue.leave(ticket);
    }
  }

  /** Resolves after a delay, or at `close`. */
  pause(ms: number): Promise<void> {
    return pause(this.#clock, ms, this.#closing.signal);
  }

  /** Aborts the calls in flight. */
  async close(): Promise<void> {
    this.#closing.abort(
      new BackendError("closed", "the backend is closed", { outcome: "unknown" }),
    );
    await this.#inFlight.settledWithin(this.#clock, lastCallsMs);
  }

  async #repeat<T>(call: Call<T>, ticket: Ticket): Promise<T> {
    const { guard } = call;
    const clock = this.#clock;
    const label = `${call.method}(${call.argument})`;
    const check = { ticket, pauseMs: 0, hasFailed: false };
    let failure: BackendError | undefined;
    let outcome: Outcome = "none";
    // A login that has worked may have expired, and the next attempt logs in again.
    let mayLogIn = this.#isLoggedIn;
    let deadline = clock.now() + retryMs;
    for (const [attempt, longestMs] of pausesMs.entries()) {
      if (attempt >= leastAttempts && clock.now() > deadline) break;
      if (attempt >= attemptsIfDown && isUnreachable(failure)) break;
      // A server that refuses only writes may be about to fail over. The pause must then come
      // before the check, and need not hold back reads.
      const isQueued = longestMs > 0 && (guard === undefined || check.hasFailed);
      const silenceMs = longestMs > 0 ? await this.#beginPause(ticket, longestMs, isQueued) : 0;
      const readyAt = clock.now();
      if (!this.queue.admits(ticket)) {
        await this.queue.untilAdmitted(ticket);
        // On a silent server, the queued calls would run into their time limits one after another.
        if (isQueued && clock.now() > Math.max(deadline, this.#answeredAt + retryMs)) break;
      }
      if (guard === undefined && silenceMs > 0) await this.pause(silenceMs);
      try {
        // Nothing may be awaited between the last comparison and the attempt.
        for (let voided = 0; guard !== undefined && guard.epoch !== this.epoch; voided++)
          await this.#check(guard, check, { attempt, silenceMs, voided });
      } catch (error) {
        throw failureOf(error, label, outcome);
      }
      // Waiting for other requests that the server answers costs a call none of its attempts.
      deadline += Math.max(0, this.#answeredAt - readyAt);
      try {
        const timeoutMs = firstTimeoutsMs[attempt] ?? laterTimeoutMs;
        const result = await this.queue.track(ticket, this.#attempt(call, timeoutMs));
        // After a timeout, the next call may need the whole link too.
        const hasRecovered = attempt === firstQueuedAttempt && failure?.code !== "timeout";
        // After a check, the guarded call needs the next free request.
        if (hasRecovered && call.check === undefined) this.queue.widen();
        return result;
      } catch (error) {
        // Only the refusal of every attempt proves that nothing has happened.
        if (!isRefusal(error)) outcome = "unknown";
        failure = failureOf(error, label, outcome);
        const isDenied = failure.code === "permission_denied";
        if (isDenied) this.#isLoggedIn = false;
        if (isDenied && mayLogIn) mayLogIn = false;
        else if (!failure.retryable) break;
      }
    }
    throw failure;
  }

  /** Begins a pause, and returns the rest of it, which the call takes once it is admitted. */
  async #beginPause(ticket: Ticket, longestMs: number, isQueued: boolean): Promise<number> {
    const pauseMs = Math.ceil(longestMs * (1 - Math.random() / 2));
    const silenceMs = isQueued ? Math.min(pauseMs, longestSilenceMs) : 0;
    if (pauseMs > silenceMs) {
      this.queue.leave(ticket);
      await this.pause(pauseMs - silenceMs);
    }
    if (isQueued) this.queue.join(ticket);
    return silenceMs;
  }

  async #check(
    guard: HistoryGuard,
    check: Check & { readonly ticket: Ticket },
    { attempt, silenceMs, voided }: Round,
  ): Promise<void> {
    if (voided === maxChecks)
      throw new BackendError("unavailable", "too many requests fail: check the network, and retry");
    const pauseMs = Math.min(silenceMs + (pausesMs[voided] ?? Infinity), longestSilenceMs);
    if (pauseMs > 0) this.queue.join(check.ticket);
    check.pauseMs = check.hasFailed ? pauseMs : 0;
    // A server that never allows two requests in a row leaves no choice.
    check.pausesFirst = !guard.canBeUndone && this.#refusalsAfterAnswer < refusalsWithoutBurst;
    check.epoch = undefined;
    const reader = this.#readerFor(check);
    await guard.check(reader);
    if (attempt === probingAttempt && !check.hasFailed) await guard.check(reader);
    guard.epoch = check.epoch ?? this.epoch;
  }

  async #attempt<T>(call: Call<T>, timeoutMs: number): Promise<T> {
    const { epoch } = this;
    const { method, run, check } = call;
    const followsAnswer =
      !this.#hasSentSinceAnswer && this.#clock.now() - this.#answeredAt < rightAfterMs;
    this.#hasSentSinceAnswer = true;
    this.#calls.add(call);
    const extraMs = Math.max(...Array.from(this.#calls, (one) => one.extraMs ?? 0));
    try {
      const result = await boundedCall(
        (signal) => this.#inFlight.add(Promise.resolve(run(signal))),
        {
          name: method,
          clock: this.#clock,
          timeoutMs: timeoutMs + Math.ceil(extraMs),
          until: this.#closing.signal,
        },
      );
      this.#isLoggedIn = true;
      this.#answeredAt = this.#clock.now();
      this.#hasSentSinceAnswer = false;
      if (followsAnswer) this.#refusalsAfterAnswer = 0;
      if (check !== undefined) check.epoch ??= epoch;
      return result;
    } catch (error) {
      this.epoch++;
      this.queue.narrow();
      if (followsAnswer && (method === "get" || method === "list")) this.#refusalsAfterAnswer++;
      if (check !== undefined) check.hasFailed = true;
      throw error;
    } finally {
      this.#calls.delete(call);
    }
  }
}
