/** Records what went wrong with a change stream, for the diagnostics. */

import type { Position } from "../feed-event.ts";
import type { StreamIncidents } from "./stream-parts.ts";

export class Incidents {
  status: StreamIncidents = {};
  /** The positions of the writes that are waiting for their events. */
  readonly #awaited = new Set<Position>();

  reloaded(lastGap: string): void {
    this.status = { ...this.status, reloads: (this.status.reloads ?? 0) + 1, lastGap };
  }

  rolledBack(lastRollback: string): void {
    this.status = { ...this.status, rollbacks: (this.status.rollbacks ?? 0) + 1, lastRollback };
  }

  /** Expects an event at a write's position, for as long as the write waits. */
  awaiting(position: Position, waiting: Promise<void>): Promise<void> {
    this.#awaited.add(position);
    return waiting.finally(() => this.#awaited.delete(position));
  }

  /** The stream has gone from one position to another with a single event. */
  stepped(from: Position, to: Position): void {
    for (const position of this.#awaited) {
      if (position <= from || position >= to) continue;
      const unyielded = `changes went from position ${from} to ${to} and never yielded position ${position}, which a write returned`;
      this.status = { ...this.status, unyielded };
    }
  }
}
