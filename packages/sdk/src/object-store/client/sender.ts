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

/**
 * The handle is silent for at most this much of a pause. That bounds the delay of its other calls,
 * and the age of a guard's check. It also sets the lowest rate limit: one request in this time.
 */
const longestSilenceMs = 1_000;

/** A call gets more attempts than this only until it has used up `retryMs`. */
const leastAttempts = 3;
const retryMs = 8_000;

/** A server that is down is not throttling, so longer pauses would only delay the error. */
const attemptsIfDown = 4;

/** A check takes a few requests, so even a lossy network soon allows one without a failure. */
const maxChecks = 16;

/** How long `close` lets aborted calls finish, in milliseconds. */
const lastCallsMs = 1_000;

/** Reads whose answers count only if they all come from one server. */
export interface Check {
  /** That of the guarded call, if there is one. */
  readonly ticket?: Ticket;
  /** The pause after each answer, since that may have taken the server's only free request. */
  readonly pauseMs: number;
  /** The epoch of the first attempt that was answered. Those that failed before it read nothing. */
  epoch?: number;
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

export class Sender {
  /** See `Requests.epoch`. */
  epoch = 0;
  readonly queue: RetryQueue;
  readonly #clock: Clock;
  readonly #readerFor: (check: Check) => Reader;
  readonly #closing = new AbortController();
  readonly #inFlight = new CallsInFlight();
  /** The `extraMs` of all attempts in flight. They share one link, so each may need all of it. */
  #extraMs = 0;
  #answeredAt = -Infinity;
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
    try {
      const result = await this.#repeat(call, ticket);
      if (check !== undefined && check.pauseMs > 0) await this.pause(check.pauseMs);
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
    let failure: BackendError | undefined;
    let outcome: Outcome = "none";
    // A login that has worked may have expired, and the next attempt logs in again.
    let mayLogIn = this.#isLoggedIn;
    let deadline = clock.now() + retryMs;
    for (const [attempt, longestMs] of pausesMs.entries()) {
      if (attempt >= leastAttempts && clock.now() > deadline) break;
      if (attempt >= attemptsIfDown && isUnreachable(failure)) break;
      const isQueued = longestMs > 0;
      const silenceMs = isQueued ? await this.#enqueue(ticket, longestMs) : 0;
      const readyAt = clock.now();
      if (!this.queue.admits(ticket)) {
        await this.queue.untilAdmitted(ticket);
        // On a silent server, the queued calls would run into their time limits one after another.
        if (isQueued && clock.now() > Math.max(deadline, this.#answeredAt + retryMs)) break;
      }
      if (guard === undefined && silenceMs > 0) await this.pause(silenceMs);
      try {
        // Nothing may be awaited between the last comparison and the attempt.
        for (let checks = 0; guard !== undefined && guard.epoch !== this.epoch; checks++)
          await this.#check(guard, ticket, silenceMs, checks);
      } catch (error) {
        throw failureOf(error, label, outcome);
      }
      // Waiting for other requests that the server answers costs a call none of its attempts.
      deadline += Math.max(0, this.#answeredAt - readyAt);
      try {
        const timeoutMs = firstTimeoutsMs[attempt] ?? laterTimeoutMs;
        return await this.queue.track(ticket, this.#attempt(call, timeoutMs));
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
  async #enqueue(ticket: Ticket, longestMs: number): Promise<number> {
    const pauseMs = Math.ceil(longestMs * (1 - Math.random() / 2));
    const silenceMs = Math.min(pauseMs, longestSilenceMs);
    if (pauseMs > silenceMs) {
      this.queue.leave(ticket);
      await this.pause(pauseMs - silenceMs);
    }
    this.queue.join(ticket);
    return silenceMs;
  }

  /** @param voided How many checks a failure has voided. They count like failed attempts. */
  async #check(
    guard: HistoryGuard,
    ticket: Ticket,
    silenceMs: number,
    voided: number,
  ): Promise<void> {
    if (voided === maxChecks)
      throw new BackendError("unavailable", "too many requests fail: check the network, and retry");
    const pauseMs = Math.min(silenceMs + (pausesMs[voided] ?? Infinity), longestSilenceMs);
    if (pauseMs > 0) this.queue.join(ticket);
    const check: Check = { ticket, pauseMs };
    await guard.check(this.#readerFor(check));
    guard.epoch = check.epoch ?? this.epoch;
  }

  async #attempt<T>({ method, run, extraMs = 0, check }: Call<T>, timeoutMs: number): Promise<T> {
    const { epoch } = this;
    this.#extraMs += Math.ceil(extraMs);
    try {
      const result = await boundedCall(
        (signal) => this.#inFlight.add(Promise.resolve(run(signal))),
        {
          name: method,
          clock: this.#clock,
          timeoutMs: timeoutMs + this.#extraMs,
          until: this.#closing.signal,
        },
      );
      this.#isLoggedIn = true;
      this.#answeredAt = this.#clock.now();
      if (check !== undefined) check.epoch ??= epoch;
      return result;
    } catch (error) {
      this.epoch++;
      throw error;
    } finally {
      this.#extraMs -= Math.ceil(extraMs);
    }
  }
}
