/** Records what went wrong with a change stream, for the diagnostics. */

import type { Position } from "../feed-event.ts";
import type { WriteMethod } from "./event-order.ts";
import type { StreamIncidents } from "./stream-parts.ts";

interface AwaitedWrite {
  readonly position: Position;
  readonly method: WriteMethod;
  /** Whether the stream went past the position without an event at it. */
  isPassed: boolean;
}

export class Incidents {
  status: StreamIncidents = {};
  /** The writes that wait for their events. */
  readonly #awaited = new Set<AwaitedWrite>();
  /** The argument of the latest call of `changes`. */
  from: Position = 0n;
  /** The write that `unyielded` names. */
  #missing: AwaitedWrite | undefined;

  reloaded(lastGap: string): void {
    this.status = { ...this.status, reloads: (this.status.reloads ?? 0) + 1, lastGap };
  }

  rolledBack(lastRollback: string): void {
    this.status = { ...this.status, rollbacks: (this.status.rollbacks ?? 0) + 1, lastRollback };
  }

  /**
   * Expects the stream to show a write, for as long as the write waits. A stream that merges writes
   * passes their positions, so that alone is no loss.
   */
  awaiting(position: Position, method: WriteMethod, waiting: Promise<void>): Promise<void> {
    const write: AwaitedWrite = { position, method, isPassed: false };
    this.#awaited.add(write);
    return waiting.finally(() => {
      this.#awaited.delete(write);
      if (write.isPassed && method.isUnseen()) this.#missed(write);
    });
  }

  /** The stream is about to go from one position to another with a single event. */
  stepped(from: Position, to: Position): void {
    for (const write of this.#awaited)
      write.isPassed ||= write.position > from && write.position < to;
    const missing = this.#missing;
    if (missing === undefined || missing.position <= from || missing.position > to) return;
    // Once the event is applied, the cache shows whether the write was only late.
    queueMicrotask(() => {
      if (missing.position < to && missing.method.isUnseen()) return;
      const { unyielded: _, ...rest } = this.status;
      this.status = rest;
      this.#missing = undefined;
    });
  }

  /** The stream has been silent for too long. */
  stalled(): void {
    const [write] = this.#awaited;
    if (write !== undefined) this.#missed(write);
  }

  #missed(write: AwaitedWrite): void {
    this.#missing = write;
    const unyielded = `changes(from: ${this.from}) never yielded position ${write.position}, which ${write.method.name} returned`;
    this.status = { ...this.status, unyielded };
  }
}
