/**
 * Tracks anchors and nesting depth, and limits both so that aliases cannot expand a small manifest
 * into a huge value.
 */

import { maxDepth } from "../limits.ts";
import type { Cursor } from "./cursor.ts";
import type { Node } from "./scalars.ts";

export interface Anchor {
  /** The anchored node. Undefined while the reader is still inside it. */
  node: Node | undefined;
  /** The node's length in characters, with aliases expanded. */
  size: number;
  /** The nesting depth within the node. */
  height: number;
}

const namePattern = /[&*]([\w-]+)(?=[ \t\n\0\u2028\u2029?:,\]}%@`])/y;

export class Anchors {
  readonly #cursor: Cursor;
  readonly #named = new Map<string, Anchor>();
  /**
   * The remaining budget for alias expansion, in characters. It stops "billion laughs" input, which
   * doubles with each line.
   */
  #allowance: number;
  #depth = 0;
  /** The greatest depth since the innermost open anchor began. */
  #deepest = 0;

  constructor(cursor: Cursor) {
    this.#cursor = cursor;
    this.#allowance = 10 * cursor.text.length + 100_000;
  }

  /** Forgets all anchors. They are scoped to one document. */
  clear(): void {
    this.#named.clear();
  }

  /** Enters a collection, either directly or through an alias. */
  enter(levels = 1, start: number = this.#cursor.at): void {
    this.#depth += levels;
    this.#deepest = Math.max(this.#deepest, this.#depth);
    if (this.#depth > maxDepth) this.#cursor.fail(`more than ${maxDepth} levels of nesting`, start);
  }

  leave(levels = 1): void {
    this.#depth -= levels;
  }

  /**
   * Consumes an anchor. Until `close` is called, `size` and `height` hold baselines, not final
   * values.
   */
  open(): Anchor {
    const name = this.#takeName();
    const size = this.#allowance - this.#cursor.at;
    const anchor = { node: undefined, size, height: this.#deepest };
    this.#named.set(name, anchor);
    this.#deepest = this.#depth;
    return anchor;
  }

  close(anchor: Anchor, node: Node): void {
    const deepestOutside = anchor.height;
    anchor.node = node;
    anchor.size += this.#cursor.at - this.#allowance;
    anchor.height = this.#deepest - this.#depth;
    this.#deepest = Math.max(this.#deepest, deepestOutside);
  }

  /** Consumes an alias and returns the node that it refers to. */
  alias(): Node {
    const start = this.#cursor.at;
    const fail = (problem: string): never => this.#cursor.fail(problem, start);
    const anchor = this.#named.get(this.#takeName());
    if (anchor === undefined)
      return fail("unknown anchor; if this is not an alias, put it in quotes");
    if (anchor.node === undefined)
      return fail("an alias must not be inside the node that it refers to");
    this.enter(anchor.height, start);
    this.leave(anchor.height);
    this.#allowance -= anchor.size;
    if (this.#allowance < 0) return fail("aliases expand to far more than the size of the body");
    return anchor.node;
  }

  #takeName(): string {
    const problem =
      "an anchor name may contain only letters, digits, - and _; if this is a string, put it in quotes";
    return this.#cursor.take(namePattern)?.[1] ?? this.#cursor.fail(problem);
  }
}
