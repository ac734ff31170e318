/** The recent changes of one kind. They let a watch resume, and a list show an earlier state. */

import type { Change } from "./cached-object.ts";

/** The number of changes that a client can miss and still resume. */
const keptChanges = 8_192;
/** The total size of the manifests in those changes. */
const keptBytes = 64 * 1024 * 1024;

export class ChangeLog {
  readonly #changes: Change[] = [];
  #bytes = 0;
  /** The lowest position from which a watch can resume. */
  #oldest: bigint;
  #gaps: readonly { readonly from: bigint; readonly to: bigint }[] = [];

  /** @param start The position of the state that the first change applies to. */
  constructor(start: bigint) {
    this.#oldest = start;
  }

  add(change: Change): void {
    this.#changes.push(change);
    this.#bytes += change.bytes;
    while (this.#changes.length > keptChanges || this.#bytes > keptBytes) {
      const half = Math.floor(this.#changes.length / 2);
      const last = this.#changes[half - 1];
      // Keep every change at the newest position: lists report it, and its writer may still be
      // waiting for it.
      if (last === undefined || last.position === change.position) return;
      for (const { bytes } of this.#changes.splice(0, half)) this.#bytes -= bytes;
      this.#oldest = last.position + 1n;
    }
  }

  /**
   * Notes that only the net effect of the changes between two positions is known. A client of
   * another server may have seen an object there that is gone again.
   */
  addGap(from: bigint, to: bigint): void {
    if (to - from < 2n) return;
    this.#gaps = [...this.#gaps.filter((gap) => gap.to > this.#oldest), { from, to }];
  }

  /**
   * Returns the changes after a position, or undefined if some are unknown. If several changes
   * share that position, as after a restore, the client may have received only some, so all are
   * repeated.
   */
  since(position: bigint): readonly Change[] | undefined {
    if (position < this.#oldest) return undefined;
    if (this.#gaps.some(({ from, to }) => from < position && position < to)) return undefined;
    const lastEarlier = this.#changes.findLastIndex((change) => change.position < position);
    const changes = this.#changes.slice(lastEarlier + 1);
    const isAlone = changes[0]?.position === position && changes[1]?.position !== position;
    return isAlone ? changes.slice(1) : changes;
  }

  findLast(matches: (change: Change) => boolean): Change | undefined {
    return this.#changes.findLast(matches);
  }
}
