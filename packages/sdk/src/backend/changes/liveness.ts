/** Notices a change stream that is connected but delivers nothing. */

import type { Clock } from "../async/clock.ts";
import { Timeout } from "../async/timeout.ts";
import { StoreFailedError } from "../driver-errors.ts";
import type { Position } from "../feed-event.ts";
import { isUnreachable } from "./head.ts";
import { StreamTimeout } from "./outage.ts";

/** The dependencies of a Liveness. */
export interface LivenessParts {
  readonly clock: Clock;
  /** The `feedTimeoutMs` option. */
  readonly timeoutMs: number;
  /** The `idleSyncMs` option. */
  readonly idleSyncMs: number;
  /** The position of the last event. */
  readonly received: () => Position;
  /** Whether a watch is open. */
  readonly isWatched: () => boolean;
  /** Calls `sync`. Undefined if the driver has none. */
  readonly probe: (() => Promise<unknown>) | undefined;
  /** The remedies, mildest first. */
  readonly reconnect: (cause: Error) => void;
  readonly reload: (reason: string) => void;
  readonly beginOutage: (cause: Error) => void;
  readonly fail: (cause: StoreFailedError) => void;
}

/**
 * A half-open connection looks like an idle one, and so does a log whose last records were trimmed.
 * Only a position from `sync` or from a write tells them apart. A watch makes no such call, so this
 * class makes one for it every `idleSyncMs`.
 */
export class Liveness {
  /** Runs while a caller is waiting and the stream is not advancing. */
  readonly stall: Timeout;
  /** How often the stream was behind and silent. */
  stalls = 0;
  readonly #parts: LivenessParts;
  /** Runs while the stream is connected, behind the system, and not advancing. */
  readonly #silence: Timeout;
  /** Runs while a watch is open. An unread watch must not keep the process running. */
  readonly #idle: Timeout;
  /** The highest position that the driver has returned since the last load. */
  #known: Position | undefined;
  #isConnected = true;
  /** Whether this connection replaced another, and has delivered nothing yet. */
  #hasReconnected = false;
  #hasProbeFailed = false;
  #isClosed = false;

  constructor(parts: LivenessParts) {
    const { clock, timeoutMs, idleSyncMs } = parts;
    this.#parts = parts;
    this.stall = new Timeout(clock, timeoutMs, () => this.#stalled());
    this.#silence = new Timeout(clock, timeoutMs / 2, () => this.#silent());
    this.#idle = new Timeout(unreferenced(clock), idleSyncMs, () => void this.#probe());
  }

  watchOpened(): void {
    if (this.#parts.probe !== undefined && !this.#isClosed) this.#idle.begin();
  }

  /** The driver has returned this position, so the stream must reach it. */
  expect(position: Position): void {
    if (this.#known === undefined || position > this.#known) this.#known = position;
    this.#hasProbeFailed = false;
    this.#timeSilence();
  }

  /** The stream has delivered an event. */
  delivered(): void {
    this.#hasReconnected = false;
    this.#hasProbeFailed = false;
    this.advanced();
  }

  /** The received position has moved. */
  advanced(): void {
    this.#silence.end();
    this.#timeSilence();
  }

  reconnected(): void {
    this.#isConnected = true;
    this.#hasReconnected = true;
    this.#timeSilence();
  }

  disconnected(): void {
    this.#isConnected = false;
    this.#silence.end();
  }

  /** Earlier positions may belong to a history that the system has lost. */
  reloaded(): void {
    this.#known = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#silence.end();
    this.stall.end();
    this.#idle.end();
  }

  #timeSilence(): void {
    const isBehind = this.#known !== undefined && this.#known > this.#parts.received();
    if (isBehind && this.#isConnected && !this.#isClosed) this.#silence.begin();
  }

  #stalled(): void {
    this.stalls++;
    this.#parts.beginOutage(this.#silentFor(this.#parts.timeoutMs));
  }

  #silent(): void {
    // A waiting caller gives the stream all of `timeoutMs`, and the outage then reconnects it.
    if (this.stall.isRunning && !this.#hasReconnected) return;
    this.stalls++;
    if (this.#hasReconnected) this.#parts.reload("no event reached the latest position");
    else this.#parts.reconnect(this.#silentFor(this.#parts.timeoutMs / 2));
  }

  #silentFor(ms: number): StreamTimeout {
    const problem = `no event after position ${this.#parts.received()} arrived within ${ms} ms`;
    return new StreamTimeout(
      `${problem}, although a later position exists; if the system is only slow, raise feedTimeoutMs`,
    );
  }

  async #probe(): Promise<void> {
    if (!this.#parts.isWatched()) return;
    try {
      if (this.#isConnected) await this.#parts.probe?.();
    } catch (error) {
      if (!this.#isClosed) this.#probeFailed(error);
    }
    this.watchOpened();
  }

  /** A system that does not answer `sync` has probably lost the stream too. */
  #probeFailed(error: unknown): void {
    if (error instanceof StoreFailedError) this.#parts.fail(error);
    // A stream that is down or reloading has its own time limit.
    if (!isUnreachable(error) || !this.#isConnected) return;
    if (this.#hasProbeFailed) this.#parts.beginOutage(error);
    else this.#parts.reconnect(error);
    this.#hasProbeFailed = true;
  }
}

function unreferenced(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    setTimeout: (callback, ms) => {
      const timer = clock.setTimeout(callback, ms);
      (timer as { unref?: () => void }).unref?.();
      return timer;
    },
    clearTimeout: (timer) => clock.clearTimeout(timer),
  };
}
