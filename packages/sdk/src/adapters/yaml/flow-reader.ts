/** Reads scalars, aliases and flow collections (lists in brackets and mappings in braces). */

import type { ManifestValue } from "../manifest-value.ts";
import { blockText } from "./block-text.ts";
import { type Cursor, endsIndicator, tabIndents } from "./cursor.ts";
import { plainText, quotedText } from "./flow-text.ts";
import { MappingBuilder } from "./mapping-builder.ts";
import type { NodeBuilder } from "./node-builder.ts";
import { ExplicitString, type Node } from "./scalars.ts";

/**
 * Receives one member of a flow collection: a node, and the value after its colon if it has one.
 */
type AddMember = (node: Node, value: ManifestValue | undefined, start: number) => void;

/** A lookup table: 1 for characters that cannot, or cannot always, start a plain scalar. */
const indicators = new Uint8Array(128);
for (const character of "\t\0\n,[]{}#&*!|>'\"%@`-?:") indicators[character.charCodeAt(0)] = 1;

export class FlowReader {
  readonly #cursor: Cursor;
  readonly #nodes: NodeBuilder;

  constructor(nodes: NodeBuilder) {
    this.#cursor = nodes.cursor;
    this.#nodes = nodes;
  }

  /**
   * Reads a scalar, an alias or a flow collection. The caller has already read any anchor or tag.
   */
  readContent(indent: number): Node {
    const cursor = this.#cursor;
    switch (cursor.character) {
      case '"':
      case "'":
        return new ExplicitString(quotedText(cursor));
      case "*":
        return this.#nodes.readAlias();
      case "[":
        return this.#readList(indent);
      case "{":
        return this.#readMapping(indent);
      case "|":
      case ">":
        if (!cursor.isInFlow) return new ExplicitString(blockText(cursor, indent));
    }
    this.#checkPlainStart();
    this.#nodes.plainStart = cursor.at;
    return plainText(cursor, indent);
  }

  #checkPlainStart(): void {
    const cursor = this.#cursor;
    if (indicators[cursor.text.charCodeAt(cursor.at)] !== 1) return;
    const { character } = cursor;
    if (character === "\t") cursor.fail(tabIndents);
    if (!"-?:".includes(character)) {
      cursor.fail("a string that starts with this character must be in quotes");
    }
    const isIndicator = endsIndicator(cursor.text.charAt(cursor.at + 1));
    if (isIndicator || (character !== "-" && cursor.isInFlow)) {
      cursor.fail(
        "a list item, key or value cannot start here; if this is a string, put it in quotes",
      );
    }
  }

  /** Reads a flow list. A `key: value` member becomes a mapping with one entry. */
  #readList(indent: number): Node {
    const items: ManifestValue[] = [];
    this.#readMembers("]", indent, (node, value, start) => {
      if (value === undefined) {
        items.push(this.#nodes.value(node));
      } else {
        const pair = new MappingBuilder();
        this.#nodes.put(pair, node, value, start);
        items.push(pair.members);
      }
    });
    return items;
  }

  #readMapping(indent: number): Node {
    const mapping = new MappingBuilder();
    this.#readMembers("}", indent, (key, value, start) => {
      this.#nodes.put(mapping, key, value ?? null, start);
    });
    return mapping.members;
  }

  #readMembers(closing: "]" | "}", indent: number, add: AddMember): void {
    const cursor = this.#cursor;
    this.#nodes.anchors.enter();
    cursor.openBrackets.push(cursor.at);
    cursor.at++;
    cursor.mayBegin = false;
    while (this.#peek() !== closing) {
      this.#readMember(closing, indent, add);
      if (this.#peek() === closing) break;
      if (cursor.character !== ",") cursor.fail(`expected a comma or ${closing}`);
      cursor.at++;
    }
    cursor.at++;
    cursor.openBrackets.pop();
    this.#nodes.anchors.leave();
  }

  #readMember(closing: "]" | "}", indent: number, add: AddMember): void {
    const cursor = this.#cursor;
    const nodes = this.#nodes;
    const { at: start, lineStart: line } = cursor;
    const isExplicit = cursor.character === "?";
    if (isExplicit) cursor.at++;
    const node = this.#readNode(indent, isExplicit);
    let value: ManifestValue | undefined = isExplicit ? null : undefined;
    if (this.#peek() === ":" && (isExplicit || cursor.lineStart === line)) {
      if (!isExplicit) nodes.checkKeyLength(start);
      cursor.at++;
      // In a list, the pair is a mapping of its own, which adds a nesting level.
      const levels = closing === "]" ? 1 : 0;
      nodes.anchors.enter(levels);
      value = nodes.value(this.#readNode(indent, true));
      nodes.anchors.leave(levels);
    }
    add(node, value, start);
  }

  #readNode(indent: number, mayBeEmpty: boolean): Node {
    this.#peek();
    const properties = this.#nodes.readProperties();
    const isEmpty = (mayBeEmpty || properties !== undefined) && ",:]}".includes(this.#peek());
    return this.#nodes.withProperties(properties, isEmpty ? "" : this.readContent(indent));
  }

  /** Skips white space and comments, and returns the next character without consuming it. */
  #peek(): string {
    const cursor = this.#cursor;
    if (cursor.skip() === -1) cursor.fail("this bracket is not closed", cursor.openBrackets.at(-1));
    return cursor.character;
  }
}
