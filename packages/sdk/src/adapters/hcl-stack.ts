/** Tracks the open constructs in an HCL source: blocks, values, brackets, strings and heredocs. */

import type { HclText } from "./hcl-text.ts";
import { maxDepth } from "./limits.ts";

/** The arguments and blocks between two braces, or of the whole file. */
export interface Body {
  readonly kind: "body";
  readonly start: number;
  readonly names: Set<string>;
  /** `a { b = 1 }`: one argument, and the brace on the same line. */
  readonly isOneLine: boolean;
}

/**
 * An argument value (which ends at the line break), the contents of brackets, or the contents of
 * `${…}`.
 */
export interface Expression {
  readonly kind: "value" | "brackets" | "sequence";
  readonly start: number;
  readonly close: string;
  isEmpty: boolean;
}

export interface Quoted {
  readonly kind: "quoted";
  readonly start: number;
}

export interface Heredoc {
  readonly kind: "heredoc";
  readonly start: number;
  readonly marker: string;
  /** True until part of the line has been consumed. The closing marker must start a line. */
  isAtLineStart: boolean;
}

export type Frame = Body | Expression | Quoted | Heredoc;

/** An explicit stack, so that deeply nested input cannot overflow the call stack. */
export class HclStack {
  readonly #text: HclText;
  readonly #frames: Frame[] = [];
  /** How many braces, brackets and sequences are open. */
  #depth = 0;

  constructor(text: HclText) {
    this.#text = text;
  }

  get top(): Frame | undefined {
    return this.#frames.at(-1);
  }

  /** Whether the walk is at the top level of the file. */
  get isAtFile(): boolean {
    return this.#frames.length === 1;
  }

  /** Whether the current value is in a one-line block, where a closing brace ends it. */
  get isInOneLine(): boolean {
    const body = this.#frames.at(-2);
    return body?.kind === "body" && body.isOneLine;
  }

  /** Pushes a frame that does not count toward the nesting limit. */
  push(frame: Frame): void {
    this.#frames.push(frame);
  }

  pop(): void {
    this.#frames.pop();
  }

  /** Pushes a bracketed frame, which counts toward the nesting limit. */
  open(frame: Body | Expression): void {
    if (++this.#depth > maxDepth)
      throw this.#text.error(`more than ${maxDepth} levels of nesting`, frame.start);
    this.#frames.push(frame);
  }

  close(): void {
    this.#depth--;
    this.#frames.pop();
  }
}
