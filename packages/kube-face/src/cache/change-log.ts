/** The last changes of a kind, from which a watch goes on where its client has stopped. */

import type { Change } from "./cached-object.ts";

/** How many changes a client can have missed and go on, as long as they are small. */
const keptChanges = 8_192;
/** How much of manifests they may have. */
const keptBytes = 64 * 1024 * 1024;

export class ChangeLog {
  readonly #changes: Change[] = [];
  #bytes = 0;
  /** The lowest position that a watch can go on from. */
  #oldest: bigint;

  /** @param start The position of the state that the changes begin with. */
  constructor(start: bigint) {
    this.#oldest = start;
  }

  add(change: Change): void {
    this.#changes.push(change);
    this.#bytes += change.bytes;
    while (this.#changes.length > keptChanges || this.#bytes > keptBytes) {
      const half = Math.floor(this.#changes.length / 2);
      const last = this.#changes[half - 1];
      // The newest position stays whole: lists name it, and the write that has made it waits for it.
      if (last === undefined || last.position === change.position) return;
      for (const { bytes } of this.#changes.splice(0, half)) this.#bytes -= bytes;
      this.#oldest = last.position + 1n;
    }
  }

  /**
   * The changes after a position; undefined if some are forgotten. Where several share that position, as those of a restore do,
   * the client may have received only the first of them, so it gets them all again.
   */
  since(position: bigint): readonly Change[] | undefined {
    if (position < this.#oldest) return undefined;
    const changes = this.#changes.filter((change) => change.position >= position);
    const isAlone = changes[0]?.position === position && changes[1]?.position !== position;
    return isAlone ? changes.slice(1) : changes;
  }

  findLast(matches: (change: Change) => boolean): Change | undefined {
    return this.#changes.findLast(matches);
  }
}
