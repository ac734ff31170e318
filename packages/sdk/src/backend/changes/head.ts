/** Finds the head of a system: a position that includes every acknowledged write. */

import { BackendError } from "../../contract/index.ts";
import { SharedCall } from "../async/shared-call.ts";
import type { Driver } from "../driver.ts";
import type { Position } from "../feed-event.ts";
import { checkPosition } from "./event-order.ts";
import { checkedLoad } from "../driver-results.ts";

/** Shares the requests for the head among callers, and notices when it moves backwards. */
export class Head {
  readonly #call: SharedCall<Position>;
  readonly #onRollback: (reason: string) => void;
  /** A position that every later head must include. */
  #floor: Position | undefined;

  constructor(read: () => Promise<Position>, onRollback: (reason: string) => void) {
    this.#call = new SharedCall(read, isUnreachable);
    this.#onRollback = onRollback;
  }

  /** Returns the head, whichever history it belongs to. */
  unchecked(): Promise<Position> {
    return this.#call.result();
  }

  /** @throws BackendError `unavailable` if the system has lost changes that readers have seen. */
  async checked(): Promise<Position> {
    const floor = this.#floor;
    const head = await this.#call.result();
    // A reload in the meantime has reset the floor.
    if (floor !== undefined && this.#floor !== undefined && head < floor && head < this.#floor) {
      const reason = `the system was rolled back from position ${floor} to ${head}`;
      this.#onRollback(reason);
      throw new BackendError("unavailable", `${reason}; the store is reloading`, {
        outcome: "none",
      });
    }
    return head;
  }

  /**
   * Readers have seen a change at this position. Empty events and loads do not count: a driver may
   * report a later position there than its `sync` does.
   */
  changedAt(position: Position): void {
    this.#floor = position;
  }

  /** Readers now see a new load, which may belong to another history. */
  reset(): void {
    this.#floor = undefined;
  }
}

/** Calls `sync`, or takes the position of a `load` if the driver has no `sync`. */
export async function readHead(driver: Driver, signal: AbortSignal): Promise<Position> {
  if (driver.sync !== undefined) return checkPosition(await driver.sync(signal), "sync");
  const { entries, position } = await checkedLoad(driver, signal);
  // Iterate to the end so that the driver releases its resources. The entries are not needed.
  for await (const _ of entries);
  return checkPosition(position, "load");
}

/**
 * Whether an error means that the system is unreachable, so that an immediate retry would fail too.
 */
export function isUnreachable(error: unknown): error is BackendError {
  return BackendError.is(error) && error.retryable;
}
