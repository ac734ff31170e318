/** Notices when a system contradicts what it has said about its log. */

import type { Position } from "../feed-event.ts";

/** A reply can arrive after the stream has passed its position, so some earlier ids are kept. */
const keptIds = 8_192;

/** What one handle has seen of one history. After a rollback, the reload starts a new History. */
export class History {
  /** Why this history is known to be lost. */
  rollback: string | undefined;
  /** The highest position that the system has reported. */
  highest: Position | undefined;
  readonly #onRollback: () => void;
  #ids = new Map<Position, string>();
  #olderIds = new Map<Position, string>();
  /** The positions of commits that the stream has yet to deliver. */
  readonly #ahead = new Set<Position>();

  constructor(onRollback: () => void) {
    this.#onRollback = onRollback;
  }

  get hasIds(): boolean {
    return this.#ids.size > 0;
  }

  /** The system has reported this commit at this position. */
  saw(position: Position, commitId: string | undefined): void {
    if (this.highest === undefined || position > this.highest) this.highest = position;
    if (commitId === undefined) return;
    const known = this.#ids.get(position) ?? this.#olderIds.get(position) ?? commitId;
    if (known !== commitId) this.lose(rewrittenAt(position));
    if (this.#ids.size >= keptIds) {
      this.#olderIds = this.#ids;
      this.#ids = new Map();
    }
    this.#ids.set(position, commitId);
  }

  /** Like `saw`, for a write or the head. The log must have a record at exactly this position. */
  expect(position: Position, commitId: string | undefined): void {
    this.saw(position, commitId);
    if (commitId !== undefined) this.#ahead.add(position);
  }

  /**
   * These are the log's next records after a position. If a system never reuses positions, a lost
   * commit shows only as one that is skipped.
   */
  continued(after: Position, positions: readonly Position[]): void {
    const last = positions.at(-1) ?? after;
    for (const position of this.#ahead) {
      if (position > last) continue;
      this.#ahead.delete(position);
      if (position > after && !positions.includes(position)) this.lose(rewrittenAt(position));
    }
  }

  /**
   * The log ended at `end` when the system ran a request.
   *
   * @param floor The value of `highest` when that request was sent.
   */
  endedAt(end: Position, floor: Position | undefined): void {
    if (floor !== undefined && end < floor)
      this.lose(`the log was rolled back from position ${floor} to ${end}`);
  }

  /** The system has shown in some other way that this history is over. */
  lose(reason: string): void {
    if (this.rollback !== undefined) return;
    this.rollback = reason;
    this.#onRollback();
  }
}

function rewrittenAt(position: Position): string {
  return `the log was rolled back past position ${position} and has been written since`;
}
