/** Decides when connection problems count as an outage, and when the outage is over. */

import { BackendError } from "../../contract/index.ts";
import type { Lifecycle } from "../lifecycle.ts";
import type { Clock } from "../async/clock.ts";
import { Timeout } from "../async/timeout.ts";

/** The cause of an outage in which the driver reported no error and the SDK stopped waiting. */
export class StreamTimeout extends Error {
  /** Copied to every BackendError that has this error as its cause. */
  readonly timeLimit = "feedTimeoutMs";
}

/** The dependencies of an Outage. */
export interface OutageParts {
  readonly lifecycle: Lifecycle;
  readonly clock: Clock;
  /** How long the stream may be down before an outage begins, in milliseconds. */
  readonly timeoutMs: number;
  /** Called when an outage begins, to fail everything that is waiting. */
  readonly giveUp: (error: BackendError) => void;
  /** Whether readers would miss a restore that has succeeded, so that the outage must last. */
  readonly isBehind: () => boolean;
}

/**
 * An outage normally ends when a connection opens. If connections open and then fail, they count as
 * one long outage, which ends only when a connection is proven: it delivers an event, ends without
 * an error, begins with a successful poll, or stays open for half of `timeoutMs`.
 */
export class Outage {
  readonly #lifecycle: Lifecycle;
  readonly #giveUp: (error: BackendError) => void;
  readonly #isBehind: () => boolean;
  readonly #timeout: Timeout;
  /** Proves an idle connection after half of `timeoutMs`. */
  readonly #probation: Timeout;
  #isFollowing = false;
  #isProven = false;
  #needsProof = false;
  /**
   * The timeout expired while an unproven connection was open. If it fails, the outage begins at
   * once.
   */
  #isOverdue = false;
  #cause: Error = new StreamTimeout("driver.changes did not connect in time");
  #error: BackendError | undefined;

  constructor({ lifecycle, clock, timeoutMs, giveUp, isBehind }: OutageParts) {
    this.#lifecycle = lifecycle;
    this.#giveUp = giveUp;
    this.#isBehind = isBehind;
    this.#timeout = new Timeout(clock, timeoutMs, () => this.#timeUp());
    this.#probation = new Timeout(clock, timeoutMs / 2, () => this.proven());
  }

  get isFollowing(): boolean {
    return this.#isFollowing;
  }

  /** The error for new waiters during an outage. Undefined at other times. */
  get error(): BackendError | undefined {
    return this.#error;
  }

  /** A connection attempt has started. */
  connecting(): void {
    this.#isFollowing = false;
    this.#timeout.begin();
  }

  /** A connection has opened. */
  following(): void {
    this.#isFollowing = true;
    this.#isProven = false;
    this.#probation.begin();
    if (!this.#needsProof) this.#end();
  }

  /** The connection has been shown to work. */
  proven(): void {
    if (this.#isProven && this.#error === undefined) return;
    this.#isProven = true;
    this.#needsProof = false;
    this.#probation.end();
    this.#end();
  }

  /** The stream had a gap. It counts as down until the store has been reloaded. */
  reloading(reason: string): void {
    this.#needsProof = true;
    this.#disconnected(new StreamTimeout(`changes were lost: ${reason}`));
    this.#timeout.begin();
  }

  /** The connection ended without an error. */
  ended(): void {
    this.proven();
    this.#disconnected(new StreamTimeout("the stream ended and did not reconnect in time"));
  }

  /** The connection, or an attempt to connect, failed. */
  lost(cause: Error): void {
    if (this.#isFollowing && !this.#isProven) this.#needsProof = true;
    this.#disconnected(cause);
    this.#lifecycle.lastError = `change stream: ${cause.message}`;
    const isPermanent = BackendError.is(cause) && !cause.retryable;
    if (isPermanent || this.#isOverdue) this.#beginOutage(cause);
    else this.#timeout.begin();
  }

  /**
   * The connection is open but did not advance while a caller waited. The outage begins at once.
   */
  stalled(cause: Error): void {
    this.#needsProof = true;
    this.#disconnected(cause);
    this.#lifecycle.lastError = `change stream: ${cause.message}`;
    this.#beginOutage(cause);
  }

  /** Stops all timers. */
  close(): void {
    this.#isFollowing = false;
    this.#timeout.end();
    this.#probation.end();
  }

  #disconnected(cause: Error): void {
    this.#isFollowing = false;
    this.#isProven = false;
    this.#probation.end();
    this.#cause = cause;
  }

  #timeUp(): void {
    if (this.#isFollowing) this.#isOverdue = true;
    else this.#beginOutage(this.#cause);
  }

  #beginOutage(cause: Error): void {
    this.#error = this.#lifecycle.beginOutage(cause);
    this.#giveUp(this.#error);
  }

  #end(): void {
    this.#timeout.end();
    this.#isOverdue = false;
    if (this.#isBehind()) return;
    this.#error = undefined;
    this.#lifecycle.recovered();
  }
}
