/** Generates the unique revisions and cursors of one open store. */

import type { Revision } from "../../contract/index.ts";

/** Returns a random id for one opening of a store, short enough to read in messages. */
export function newEpoch(): string {
  // Not randomUUID, which a browser has only in a secure context.
  return crypto.getRandomValues(new Uint8Array(10)).toHex();
}

/** Generates revisions of the form `<epoch>-<counter>`. */
export class RevisionMint {
  readonly #prefix: string;
  #counter = 0;

  constructor(epoch: string) {
    this.#prefix = `${epoch}-`;
  }

  next(): Revision {
    this.#counter++;
    // Concatenate only two parts: V8 stores the result as a rope, with one node per concatenation.
    return `${this.#prefix}${this.#counter}` as Revision;
  }
}
