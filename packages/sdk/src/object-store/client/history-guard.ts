/** Keeps the objects of a lost history away from the server that has lost it. */

import { BackendError } from "../../contract/index.ts";

/** The requests that change nothing. A check makes one at a time. */
export interface Reader {
  /** Returns the keys after this one in ascending order: all, or the pages until `isEnough`. */
  list(after: string, isEnough?: (keys: readonly string[]) => boolean): Promise<readonly string[]>;
  get(key: string): Promise<Uint8Array | undefined>;
}

/** Reads from the server, and returns why the call must not be sent, if so. */
export type Condition = (reader: Reader) => Promise<string | undefined>;

/**
 * After any failure, the server that answers may be a replica that lacks the latest changes. A
 * commit, a checkpoint or a removal that rests on those would corrupt its log. So each has a guard,
 * and each of its attempts is sent only in the epoch in which the guard was checked.
 */
export class HistoryGuard {
  /** Whether a check has found a condition that does not hold. */
  hasRefused = false;
  /** Whether the log recovers if the call reaches another server, as from a stray commit. */
  canBeUndone = false;
  /** The epoch in which all conditions are known to hold, if any. */
  epoch: number | undefined;
  readonly #conditions: Condition[];

  constructor(condition: Condition, epoch?: number) {
    this.#conditions = [condition];
    this.epoch = epoch;
  }

  /** Adds a condition that has not been checked yet, and without which the log would be corrupt. */
  require(condition: Condition): void {
    this.#conditions.push(condition);
    this.epoch = undefined;
    this.canBeUndone = false;
  }

  /** @throws BackendError `unavailable` unless all conditions hold. */
  async check(reader: Reader): Promise<void> {
    for (const condition of this.#conditions) {
      const problem = await condition(reader);
      if (problem === undefined) continue;
      this.hasRefused = true;
      throw new BackendError("unavailable", problem);
    }
  }
}

export function missingAfterCreate(key: string): string {
  const advice = "retry, and unless it has failed over, check that create hides no error";
  return `create returned true, but the server does not have ${key}: ${advice}`;
}
