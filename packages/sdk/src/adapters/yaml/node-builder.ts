/** The state that the YAML readers share, and the rules that turn nodes into keys and values. */

import { BackendError } from "../../contract/index.ts";
import { printable } from "../../reference/index.ts";
import { placeOf } from "../manifest-text.ts";
import { DecimalNumber, type ManifestValue } from "../manifest-value.ts";
import { type Anchor, Anchors } from "./anchors.ts";
import { Cursor, isBlank } from "./cursor.ts";
import type { MappingBuilder } from "./mapping-builder.ts";
import { ExplicitString, type Node, nonStringKey, numberOf, plainValue } from "./scalars.ts";
import { TagHandles, withTag } from "./tags.ts";

/** A node's `&anchor`, `!tag` or both. */
export interface Properties {
  readonly start: number;
  readonly anchor: Anchor | undefined;
  readonly tag: string | undefined;
}

/** YAML allows at most 1,024 code points between the start of an implicit key and its colon. */
const tooLongKey = /^.{1025}/su;

/**
 * Applies the typing rules of Kubernetes. Subclasses override `value`, `put` or `withProperties`.
 */
export class NodeBuilder {
  readonly cursor: Cursor;
  readonly anchors: Anchors;
  tags: TagHandles = new TagHandles();
  /** The offset of the most recent plain scalar, for error messages. */
  plainStart = 0;
  /** Set when the source contains infinity or NaN, which other formats cannot represent. */
  notFinite: BackendError | undefined;
  /** The node that the most recent alias referred to. */
  #aliased: Node | undefined;

  constructor(text: string) {
    this.cursor = new Cursor(text);
    this.anchors = new Anchors(this.cursor);
  }

  /** Resets anchors and tag handles, which are scoped to one document. */
  startDocument(): void {
    this.anchors.clear();
    this.tags = new TagHandles();
  }

  readAlias(): Node {
    this.cursor.mayBegin = false;
    this.#aliased = this.anchors.alias();
    return this.#aliased;
  }

  /** Consumes an anchor and a tag, in either order. Returns undefined if there is neither. */
  readProperties(): Properties | undefined {
    const { cursor } = this;
    const start = cursor.at;
    let anchor: Anchor | undefined;
    let tag: string | undefined;
    for (;;) {
      if (cursor.character === "&" && anchor === undefined) anchor = this.anchors.open();
      else if (cursor.character === "!" && tag === undefined) tag = this.tags.take(cursor);
      else break;
      while (isBlank(cursor.character)) cursor.at++;
      if (cursor.text[cursor.at] === "*") cursor.fail("an alias must not have an anchor or a tag");
      // Within brackets, the next line cannot begin another node.
      if (cursor.isInFlow) cursor.skip();
    }
    if (cursor.at === start) return undefined;
    cursor.mayBegin = false;
    return { start, anchor, tag };
  }

  /** Applies the tag to a node and records it under its anchor. */
  withProperties(properties: Properties | undefined, node: Node): Node {
    if (properties === undefined) return node;
    const { start, anchor, tag } = properties;
    const text = node instanceof ExplicitString ? node.text : node;
    const result = tag === undefined || typeof text !== "string" ? node : withTag(tag, text);
    if (result === undefined) return this.cursor.fail("the value does not match its tag", start);
    if (anchor !== undefined) this.anchors.close(anchor, result);
    return result;
  }

  /** Converts the most recently read node to a value. */
  value(node: Node): ManifestValue {
    if (node instanceof ExplicitString) return node.text;
    if (typeof node !== "string") return node;
    const value = plainValue(node);
    // Only `.inf` and `.nan` end in one of these letters.
    if (value instanceof DecimalNumber && /[fn]$/.test(value.text)) {
      this.notFinite ??= new BackendError(
        "unsupported_format",
        `${placeOf(this.cursor.text, this.plainStart)}: cannot be translated: other formats have neither infinity nor NaN`,
      );
    }
    return value;
  }

  /** Adds a member to a mapping. The key `<<` merges its value into the mapping. */
  put(mapping: MappingBuilder, key: Node, value: ManifestValue, start: number): void {
    if (key === "<<") {
      this.#merge(mapping, value, start);
      return;
    }
    let name: string | undefined;
    let raw: unknown;
    if (key instanceof ExplicitString) {
      name = key.text;
    } else if (typeof key === "string" && typeof plainValue(key) === "string") {
      name = key;
    } else if (typeof key === "string") {
      name = nonStringKey(key);
      raw = numberOf(key) ?? true;
    }
    if (name === undefined)
      this.cursor.fail("Kubernetes does not accept this key: use a string", start);
    if (!mapping.put(name, value, raw))
      this.cursor.fail(`duplicate key "${printable(name)}"`, start);
  }

  #merge(mapping: MappingBuilder, value: ManifestValue, start: number): void {
    // Kubernetes accepts a list of aliases here, but not an alias of a list.
    const isAliasedList = Array.isArray(value) && value === this.#aliased;
    if (isAliasedList || !mapping.merge(value)) {
      this.cursor.fail(
        '<< requires a mapping or a list of mappings, without colliding keys such as 1 and "1"',
        start,
      );
    }
  }

  /** Checks the length of the implicit key that runs from `start` to the cursor. */
  checkKeyLength(start: number): void {
    const { cursor } = this;
    if (cursor.at - start > 1024 && tooLongKey.test(cursor.text.slice(start, cursor.at))) {
      cursor.fail("a key longer than 1,024 characters must be introduced by ?", start);
    }
  }
}
