/** Reads block collections: lists and mappings whose structure comes from indentation. */

import type { ManifestValue } from "../manifest-value.ts";
import type { Cursor } from "./cursor.ts";
import { FlowReader } from "./flow-reader.ts";
import { MappingBuilder } from "./mapping-builder.ts";
import type { NodeBuilder, Properties } from "./node-builder.ts";
import type { Node } from "./scalars.ts";

export class BlockReader {
  readonly #cursor: Cursor;
  readonly #nodes: NodeBuilder;
  readonly #flow: FlowReader;

  constructor(nodes: NodeBuilder) {
    this.#cursor = nodes.cursor;
    this.#nodes = nodes;
    this.#flow = new FlowReader(nodes);
  }

  /**
   * Reads the next node if it is indented more than its parent. Otherwise returns an empty scalar.
   *
   * @param indent The column of the parent collection.
   * @param inMapping Whether the parent is a mapping. A list may then start in the keys' column.
   */
  readNode(indent: number, inMapping: boolean): Node {
    // Any number of lines may end in a tag, so a further call for each could overflow the stack.
    const above: Properties[] = [];
    let node: Node | undefined;
    while (node === undefined) node = this.#readNodeOrProperties(indent, inMapping, above);
    while (above.length > 0) node = this.#nodes.withProperties(above.pop(), node);
    return node;
  }

  /** Returns undefined for a line that has only an anchor or a tag, and adds those to `above`. */
  #readNodeOrProperties(indent: number, inMapping: boolean, above: Properties[]): Node | undefined {
    const cursor = this.#cursor;
    const column = cursor.skip();
    if (column > indent) return this.#readIndentedNode(column, indent, above);
    if (column < indent) return "";
    if (inMapping && cursor.isIndicator("-")) return this.#readList(column, true);
    const isBlockScalar = cursor.character === "|" || cursor.character === ">";
    return isBlockScalar ? this.#flow.readContent(indent) : "";
  }

  #readIndentedNode(column: number, indent: number, above: Properties[]): Node | undefined {
    const cursor = this.#cursor;
    const nodes = this.#nodes;
    const { at: start, lineStart: line, mayBegin } = cursor;
    if (mayBegin && cursor.isIndicator("-")) return this.#readList(column, false);
    if (mayBegin && cursor.isIndicator("?")) return this.#readMapping(column, start);

    const properties = nodes.readProperties();
    // An anchor or tag at the end of a line applies to the whole node on the following lines.
    if (properties !== undefined && (cursor.skip() === -1 || cursor.lineStart !== line)) {
      above.push(properties);
      return undefined;
    }
    const node = nodes.withProperties(properties, this.#flow.readContent(indent));
    return mayBegin && this.#isKey(start, line) ? this.#readMapping(column, start, node) : node;
  }

  /** Whether the node that began at `start` is followed by a colon on the same line. */
  #isKey(start: number, line: number): boolean {
    const cursor = this.#cursor;
    if (cursor.lineStart === line) cursor.skip();
    if (cursor.lineStart !== line || !cursor.isIndicator(":")) return false;
    this.#nodes.checkKeyLength(start);
    return true;
  }

  #readList(column: number, alignedWithKeys: boolean): Node {
    const cursor = this.#cursor;
    const nodes = this.#nodes;
    nodes.anchors.enter();
    const items: ManifestValue[] = [];
    let next: number;
    do {
      items.push(nodes.value(this.#readAfterIndicator(column, false, true)));
      next = this.#nextLine();
    } while (next === column && cursor.isIndicator("-"));
    if (next > column || (next === column && !alignedWithKeys)) {
      cursor.fail("expected the next list item (-): check the indentation");
    }
    nodes.anchors.leave();
    return items;
  }

  /**
   * @param firstKey The first key, if the caller has already read it. The cursor is then at its
   *   colon.
   */
  #readMapping(column: number, firstStart: number, firstKey?: Node): Node {
    const cursor = this.#cursor;
    const nodes = this.#nodes;
    nodes.anchors.enter();
    const mapping = new MappingBuilder();
    let key = firstKey;
    let start = firstStart;
    let next = column;
    do {
      const isExplicit = key === undefined && cursor.isIndicator("?");
      if (isExplicit) {
        key = this.#readAfterIndicator(column, true, true);
        next = this.#nextLine();
      }
      key ??= this.#readKey(column);
      let value: ManifestValue = null;
      if (!isExplicit || (next === column && cursor.isIndicator(":"))) {
        value = nodes.value(this.#readAfterIndicator(column, true, isExplicit));
        next = this.#nextLine();
      }
      nodes.put(mapping, key, value, start);
      key = undefined;
      start = cursor.at;
    } while (next === column);
    if (next > column) cursor.fail("unexpected content: check the indentation");
    nodes.anchors.leave();
    return mapping.members;
  }

  #readKey(column: number): Node {
    const { at: start, lineStart: line } = this.#cursor;
    const properties = this.#nodes.readProperties();
    const key = this.#nodes.withProperties(properties, this.#flow.readContent(column));
    if (!this.#isKey(start, line)) {
      this.#cursor.fail(
        "expected a key and a colon; to continue a string, indent this line",
        start,
      );
    }
    return key;
  }

  /**
   * Consumes a `-`, `?` or `:` and reads the node after it.
   *
   * @param mayBegin Whether a block collection may start on the indicator's line.
   */
  #readAfterIndicator(column: number, inMapping: boolean, mayBegin: boolean): Node {
    this.#cursor.at++;
    this.#cursor.mayBegin = mayBegin;
    return this.readNode(column, inMapping);
  }

  /** Advances to the next token, which must start a line, and returns its column. */
  #nextLine(): number {
    const cursor = this.#cursor;
    const column = cursor.skip();
    if (column === -1 || cursor.mayBegin) return column;
    return cursor.fail(
      cursor.isIndicator(":")
        ? "a value that contains a colon and a space must be in quotes"
        : "unexpected text after the value; put the whole value in quotes",
    );
  }
}
