/** Records what went wrong with a change stream, for the diagnostics. */

import type { Position } from "../feed-event.ts";
import type { StreamIncidents } from "./stream-parts.ts";

export class Incidents {
  status: StreamIncidents = {};
  /** The positions of the writes that wait for their events, and the method that returned each. */
  readonly #awaited = new Map<Position, string>();
  /** The argument of the latest call of `changes`. */
  from: Position = 0n;
  /** The position that `unyielded` names. */
  #missing: Position | undefined;

  reloaded(lastGap: string): void {
    this.status = { ...this.status, reloads: (this.status.reloads ?? 0) + 1, lastGap };
  }

  rolledBack(lastRollback: string): void {
    this.status = { ...this.status, rollbacks: (this.status.rollbacks ?? 0) + 1, lastRollback };
  }

  /** Expects an event at a write's position, for as long as the write waits. */
  awaiting(position: Position, method: string, waiting: Promise<void>): Promise<void> {
    this.#awaited.set(position, method);
    return waiting.finally(() => this.#awaited.delete(position));
  }

  /** The stream has gone from one position to another with a single event. */
  stepped(from: Position, to: Position): void {
    if (to === this.#missing) {
      // It was only late.
      const { unyielded: _, ...rest } = this.status;
      this.status = rest;
      this.#missing = undefined;
    }
    for (const position of this.#awaited.keys()) {
      if (position > from && position < to) this.#missed(position);
    }
  }

  /** The stream has been silent for too long. */
  stalled(): void {
    const [position] = this.#awaited.keys();
    if (position !== undefined) this.#missed(position);
  }

  #missed(position: Position): void {
    this.#missing = position;
    const unyielded = `changes(from: ${this.from}) never yielded position ${position}, which ${this.#awaited.get(position)} returned`;
    this.status = { ...this.status, unyielded };
  }
}
