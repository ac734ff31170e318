/** The YAML scanner's position, with methods to inspect and skip characters. */

import { invalidAt } from "../manifest-text.ts";

/**
 * YAML 1.1 also treats U+2028 and U+2029 as line breaks. `bodyText` has normalized the other breaks
 * to line feeds.
 */
export const isBreak = (character: string): boolean =>
  character === "\n" || character === "\u2028" || character === "\u2029";

export const isBlank = (character: string): boolean => character === " " || character === "\t";

/**
 * Whether this character makes a preceding `-`, `?` or `:` an indicator rather than part of a
 * string.
 */
export const endsIndicator = (character: string): boolean =>
  isBlank(character) || isBreak(character) || character === "\0";

export class Cursor {
  /**
   * The source, followed by U+0000 as an end marker. A valid body never contains that character.
   */
  readonly text: string;
  at = 0;
  /** The offset of the start of the current line. */
  lineStart = 0;
  /**
   * Whether a block collection may start here: at the start of a line, or after a `-` or `?`
   * indicator.
   */
  mayBegin = true;
  /** The offsets of the open brackets and braces. Indentation does not matter inside them. */
  readonly openBrackets: number[] = [];

  constructor(text: string) {
    // `join` builds a flat string. `+` would build a rope, which is slower to index.
    this.text = [text, "\0"].join("");
  }

  get character(): string {
    return this.text.charAt(this.at);
  }

  get column(): number {
    return this.at - this.lineStart;
  }

  get isInFlow(): boolean {
    return this.openBrackets.length > 0;
  }

  /** Whether the cursor is at this character, followed by white space or the end of the line. */
  isIndicator(character: string): boolean {
    return this.character === character && endsIndicator(this.text.charAt(this.at + 1));
  }

  /** Whether the cursor is at a `---` or `...` document marker. */
  isDocumentMark(): boolean {
    const { text, at } = this;
    if (at !== this.lineStart) return false;
    if (!text.startsWith("---", at) && !text.startsWith("...", at)) return false;
    return endsIndicator(text.charAt(at + 3));
  }

  /**
   * Skips white space and comments. Returns the column of the next token, or -1 at the end of the
   * document.
   */
  skip(): number {
    const { text } = this;
    let { at } = this;
    for (;;) {
      let character = text.charAt(at);
      // Where a list or mapping may begin, a tab would count as indentation.
      while (character === " " || (character === "\t" && !this.mayBegin))
        character = text.charAt(++at);
      if (character === "#") character = text.charAt((at = lineEnd(text, at)));
      if (!isBreak(character)) break;
      this.lineStart = ++at;
      this.mayBegin = !this.isInFlow;
    }
    this.at = at;
    return this.character === "\0" || this.isDocumentMark() ? -1 : this.column;
  }

  /** Consumes and returns the match of a sticky pattern. */
  take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    if (found !== null) this.at = pattern.lastIndex;
    return found;
  }

  /** @throws BackendError `invalid_manifest` with line and column. */
  fail(problem: string, offset: number = this.at): never {
    const { text } = this;
    const line = text.slice(text.lastIndexOf("\n", offset - 1) + 1, lineEnd(text, offset));
    const template = line.includes("{{")
      ? "; this line may contain an unrendered {{ … }} template"
      : "";
    const mark = line.startsWith("\ufeff") ? "; the line begins with a byte order mark" : "";
    throw invalidAt(text, offset, problem + template + mark);
  }
}

export const tabIndents = "tabs are not allowed in indentation: use spaces";

const lineEndPattern = /[\n\0\u2028\u2029]/g;

/** Returns the offset of the end of the line that contains `from`. */
export function lineEnd(text: string, from: number): number {
  lineEndPattern.lastIndex = from;
  lineEndPattern.test(text);
  return lineEndPattern.lastIndex - 1;
}
