/** Walks an HCL source and reports its blocks and arguments. */

import type { BackendError } from "../contract/index.ts";
import { printable } from "../reference/index.ts";
import { HclExpressions } from "./hcl-expression.ts";
import { type Body, type Expression, HclStack } from "./hcl-stack.ts";
import type { HclText } from "./hcl-text.ts";

/** Receives blocks and arguments in source order. `depth` is the number of enclosing blocks. */
export interface HclVisitor {
  /** Called at the start of a block. `at` is the offset of its type. */
  block(type: string, labels: readonly string[], depth: number, at: number): void;
  /** Called for each argument. `value` returns its value if that is a literal. */
  argument(name: string, depth: number, at: number, value: () => HclLiteral): void;
  /** Called before each token of an argument's value, also inside a template sequence. */
  token?(at: number): void;
  /** Called with the offset after the last token of an argument's value. */
  endArgument?(end: number): void;
  /** Called with the offset after a block's closing brace. */
  endBlock?(depth: number, end: number): void;
}

/** A string literal without templates, or null. Undefined for any other expression. */
export type HclLiteral = string | null | undefined;

/**
 * Checks the structure of an HCL source: characters, brackets, strings, heredocs, comments and
 * duplicate arguments. Expressions are not parsed, so some invalid ones (`a = 1 2`) are accepted
 * and left for Nomad to reject.
 *
 * The walk is iterative and takes linear time on any input.
 *
 * @throws BackendError `invalid_manifest` with line and column, also for more than 128 levels of
 *   nesting.
 */
export function walkHcl(text: HclText, visitor: HclVisitor): void {
  new HclWalk(text, visitor).run();
}

class HclWalk {
  readonly #text: HclText;
  readonly #visitor: HclVisitor;
  readonly #stack: HclStack;
  readonly #expressions: HclExpressions;
  /** How many blocks are open. */
  #blocks = 0;

  constructor(text: HclText, visitor: HclVisitor) {
    this.#text = text;
    this.#visitor = visitor;
    this.#stack = new HclStack(text);
    this.#expressions = new HclExpressions(text, this.#stack);
  }

  run(): void {
    this.#stack.push({ kind: "body", start: 0, names: new Set(), isOneLine: false });
    for (let frame = this.#stack.top; frame !== undefined; frame = this.#stack.top) {
      if (frame.kind === "body") this.#stepBody(frame);
      else if (frame.kind === "quoted") this.#expressions.stepQuoted(frame);
      else if (frame.kind === "heredoc") this.#expressions.stepHeredoc(frame);
      else this.#stepExpression(frame);
    }
  }

  #stepExpression(expression: Expression): void {
    const text = this.#text;
    const previousEnd = text.at;
    text.skipBlanks();
    this.#visitor.token?.(text.at);
    this.#expressions.stepExpression(expression);
    if (this.#stack.top?.kind === "body") this.#visitor.endArgument?.(previousEnd);
  }

  #stepBody(body: Body): void {
    const text = this.#text;
    if (body.isOneLine) text.skipBlanks();
    else text.skipLines();
    if (text.isAtEnd) {
      if (!this.#stack.isAtFile) throw text.error("the block is not closed", body.start);
      this.#stack.pop();
    } else if (text.startsWith("}")) {
      this.#endBlock();
    } else if (body.isOneLine && body.names.size > 0) {
      throw text.error("a one-line block may contain only one argument");
    } else {
      this.#readItem(body);
    }
  }

  #endBlock(): void {
    const text = this.#text;
    if (this.#stack.isAtFile) throw text.error("unexpected closing brace");
    this.#stack.close();
    this.#blocks--;
    text.at++;
    this.#visitor.endBlock?.(this.#blocks, text.at);
    text.skipBlanks();
    if (!text.isAtLineEnd) throw text.error("expected a line break after the block");
  }

  #readItem(body: Body): void {
    const text = this.#text;
    const start = text.at;
    const name = text.readIdentifier();
    if (name === "") throw this.#noItem(start);
    text.skipBlanks();
    if (text.startsWith("=") && !text.startsWith("==") && !text.startsWith("=>")) {
      this.#beginArgument(body, name, start);
    } else if (body.isOneLine) {
      throw text.error("a one-line block may contain only one argument", start);
    } else {
      this.#beginBlock(name, start);
    }
  }

  #noItem(start: number): BackendError {
    const text = this.#text;
    if (text.startsWith('"')) return text.error("argument names must not be quoted");
    const isJson = text.startsWith("{") && this.#stack.isAtFile;
    const hint = isJson ? "; JSON job files are not supported" : "";
    return text.error(`expected an argument or a block${hint}`, start);
  }

  #beginArgument(body: Body, name: string, start: number): void {
    const text = this.#text;
    if (body.names.has(name)) throw text.error(`duplicate argument "${printable(name)}"`, start);
    body.names.add(name);
    text.at++;
    text.skipBlanks();
    const at = text.at;
    this.#visitor.argument(name, this.#blocks, at, () => this.#literalAt(at));
    this.#stack.push({ kind: "value", start: at, close: "", isEmpty: true });
  }

  /**
   * Peeks at the value at this offset. The walk still consumes it afterwards, like any other value.
   */
  #literalAt(at: number): HclLiteral {
    const text = this.#text;
    const value = text.startsWith('"') ? this.#readPlainString() : this.#readNull();
    text.skipBlanks();
    const isWhole = text.isAtLineEnd || text.startsWith("}");
    text.at = at;
    return isWhole ? value : undefined;
  }

  #readNull(): HclLiteral {
    return this.#text.readIdentifier() === "null" ? null : undefined;
  }

  /** Reads a string literal. Returns undefined at the first template sequence. */
  #readPlainString(): string | undefined {
    const text = this.#text;
    const start = text.at++;
    const value = text.readQuotedText(start);
    if (!text.startsWith('"')) return undefined;
    text.at++;
    return value;
  }

  #beginBlock(type: string, start: number): void {
    const text = this.#text;
    const labels: string[] = [];
    while (!text.startsWith("{")) {
      labels.push(this.#readLabel());
      text.skipBlanks();
    }
    this.#visitor.block(type, labels, this.#blocks, start);
    const brace = text.at;
    text.at++;
    text.skipBlanks();
    const isOneLine = !text.isAtLineEnd && !text.startsWith("}");
    this.#stack.open({ kind: "body", start: brace, names: new Set(), isOneLine });
    this.#blocks++;
  }

  #readLabel(): string {
    const text = this.#text;
    if (!text.startsWith('"')) {
      const word = text.readIdentifier();
      if (word === "") throw text.error('expected "=", a label or "{"');
      return word;
    }
    const start = text.at;
    const label = this.#readPlainString();
    if (label === undefined) throw text.error("a label must not contain ${ or %{", start);
    return label;
  }
}
