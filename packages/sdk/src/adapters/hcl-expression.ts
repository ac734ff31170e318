/** Skips over HCL expressions (tokens, brackets, strings and heredocs) without evaluating them. */

import type { BackendError } from "../contract/index.ts";
import { printable } from "../reference/index.ts";
import type { Expression, HclStack, Heredoc, Quoted } from "./hcl-stack.ts";
import type { HclText } from "./hcl-text.ts";

const numbersAndOperators = /[=!<>]=|&&|\|\||[0-9.*/%+\-<>!?:]/y;
/** Between the items of a list or an object, or the arguments of a function. */
const separators = /[,=]/y;
const heredocStart = /<<-?/y;
const heredocText = /[^$%\r\n]*/y;
/** Unicode white space, except line breaks. It may surround a heredoc's closing marker. */
const lineSpace = /[^\P{White_Space}\r\n]*/uy;
const closers: ReadonlyMap<string, string> = new Map([
  ["(", ")"],
  ["[", "]"],
  ["{", "}"],
]);

/** Each `step` method advances through the source and records open constructs on the stack. */
export class HclExpressions {
  readonly #text: HclText;
  readonly #stack: HclStack;

  constructor(text: HclText, stack: HclStack) {
    this.#text = text;
    this.#stack = stack;
  }

  /** Consumes the next token of an argument value, a bracket pair or a template sequence. */
  stepExpression(expression: Expression): void {
    const text = this.#text;
    text.skipBlanks();
    const lineBreak = text.lineBreakLength;
    const character = text.source.charAt(text.at);
    if (lineBreak > 0 && expression.kind !== "value") {
      text.at += lineBreak;
    } else if (lineBreak > 0 || character === "") {
      this.#endAtLineEnd(expression);
    } else if (character === ")" || character === "]" || character === "}" || character === "~") {
      this.#closeExpression(expression);
    } else {
      expression.isEmpty = false;
      this.#readToken(expression, character);
    }
  }

  /** Handles a line break or the end of the source. Only an argument value may end there. */
  #endAtLineEnd(expression: Expression): void {
    const text = this.#text;
    if (expression.kind === "sequence")
      throw text.error("the ${ or %{ is not closed", expression.start);
    if (expression.kind === "brackets")
      throw text.error(`expected "${expression.close}" before the end`, expression.start);
    if (this.#stack.isInOneLine)
      throw text.error("a block that has an argument on its first line must end on that line");
    this.#endValue(expression);
  }

  #endValue(value: Expression): void {
    if (value.isEmpty) throw this.#text.error("the argument has no value", value.start);
    this.#stack.pop();
  }

  #closeExpression(expression: Expression): void {
    const text = this.#text;
    if (expression.kind === "value" && text.startsWith("}") && this.#stack.isInOneLine) {
      this.#endValue(expression); // The brace closes the enclosing block.
      return;
    }
    const isStripping = expression.kind === "sequence" && text.startsWith("~}");
    if (!isStripping && !text.startsWith(expression.close || "\0"))
      throw this.#notClosing(expression);
    if (expression.kind === "sequence" && expression.isEmpty)
      throw text.error(
        "empty template sequence: put an expression between the braces",
        expression.start,
      );
    text.at += isStripping ? 2 : 1;
    this.#stack.close();
  }

  #notClosing({ kind, close }: Expression): BackendError {
    const text = this.#text;
    if (text.startsWith("~")) return text.error("unexpected character");
    return kind === "value"
      ? text.error("unexpected closing bracket")
      : text.error(`expected "${close}" before this bracket`);
  }

  #readToken(expression: Expression, character: string): void {
    const text = this.#text;
    const start = text.at;
    const close = closers.get(character);
    if (close !== undefined) {
      text.at++;
      this.#stack.open({ kind: "brackets", start, close, isEmpty: true });
    } else if (character === '"') {
      text.at++;
      this.#stack.push({ kind: "quoted", start });
    } else if (text.startsWith("<<")) {
      this.#beginHeredoc();
    } else if (text.match(numbersAndOperators) === "" && text.readIdentifier() === "") {
      this.#readSeparator(expression);
    }
  }

  #readSeparator({ kind }: Expression): void {
    const text = this.#text;
    const isQuote = text.startsWith("'");
    if (text.match(separators) === "") {
      const hint = isQuote ? ": use double quotes for strings" : "";
      throw text.error(`unexpected character${hint}`);
    }
    if (kind !== "brackets" && kind !== "sequence")
      throw text.error("expected a line break after the argument", text.at - 1);
  }

  /** Consumes a quoted string up to its closing quote or the next template sequence. */
  stepQuoted({ start }: Quoted): void {
    const text = this.#text;
    text.readQuotedText(start);
    if (text.isAtSequence) {
      this.#openSequence();
    } else {
      text.at++;
      this.#stack.pop();
    }
  }

  #openSequence(): void {
    const text = this.#text;
    const start = text.at;
    text.at += 2;
    if (text.startsWith("~")) text.at++;
    this.#stack.open({ kind: "sequence", start, close: "}", isEmpty: true });
  }

  #beginHeredoc(): void {
    const text = this.#text;
    const start = text.at;
    text.match(heredocStart);
    const marker = text.readIdentifier();
    if (marker === "" || text.lineBreakLength === 0)
      throw text.error("a heredoc must start with << or <<-, a marker and a line break", start);
    text.at += text.lineBreakLength;
    this.#stack.push({ kind: "heredoc", start, marker, isAtLineStart: true });
  }

  /** Consumes one line of a heredoc, or the part of it before a template sequence. */
  stepHeredoc(heredoc: Heredoc): void {
    const text = this.#text;
    if (heredoc.isAtLineStart && this.#endsHeredoc(heredoc.marker)) {
      this.#stack.pop();
      return;
    }
    heredoc.isAtLineStart = false;
    text.match(heredocText);
    if (text.isAtEnd) {
      const problem = `end it with a line that contains only ${printable(heredoc.marker)}`;
      throw text.error(`the heredoc is not closed: ${problem}`, heredoc.start);
    }
    if (text.lineBreakLength > 0) {
      text.at += text.lineBreakLength;
      heredoc.isAtLineStart = true;
    } else if (text.isAtSequence) {
      this.#openSequence();
    } else if (text.startsWith("\r")) {
      throw text.error("a carriage return must be followed by a line feed");
    } else {
      text.readMarker();
      // Match HCL's scanner: after a `$` or `%`, it consumes a carriage return that precedes CRLF.
      if (text.startsWith("\r\r\n")) text.at++;
    }
  }

  /**
   * If this line is the closing marker, advances to its line break (which ends the expression) and
   * returns true.
   */
  #endsHeredoc(marker: string): boolean {
    const text = this.#text;
    const start = text.at;
    text.match(lineSpace);
    if (text.startsWith(marker)) {
      text.at += marker.length;
      text.match(lineSpace);
      if (text.lineBreakLength > 0) return true;
    }
    text.at = start;
    return false;
  }
}
