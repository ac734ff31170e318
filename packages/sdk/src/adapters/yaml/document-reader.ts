/**
 * Reads YAML documents as Kubernetes does (sigs.k8s.io/yaml: YAML 1.1 with some exceptions).
 *
 * `DocumentReader` calls `BlockReader`, which calls `FlowReader`. All three share one
 * `NodeBuilder`, which owns the cursor and turns what they read into values.
 */

import type { ManifestValue } from "../manifest-value.ts";
import { BlockReader } from "./block-reader.ts";
import type { Cursor } from "./cursor.ts";
import type { NodeBuilder } from "./node-builder.ts";

export class DocumentReader {
  readonly #cursor: Cursor;
  readonly #nodes: NodeBuilder;
  readonly #blocks: BlockReader;

  constructor(nodes: NodeBuilder) {
    this.#cursor = nodes.cursor;
    this.#nodes = nodes;
    this.#blocks = new BlockReader(nodes);
  }

  /** The source text. */
  get text(): string {
    return this.#cursor.text;
  }

  /** The offset up to which the source has been read. */
  get at(): number {
    return this.#cursor.at;
  }

  /**
   * Reads the next document. Returns null for an empty document and undefined at the end.
   *
   * @throws BackendError `invalid_manifest` with line and column.
   */
  next(): ManifestValue | undefined {
    if (!this.#startDocument()) return undefined;
    const value = this.#nodes.value(this.#blocks.readNode(-1, false));
    this.#endDocument();
    return value;
  }

  /** Consumes directives and the `---` marker. Returns false if there are no more documents. */
  #startDocument(): boolean {
    const cursor = this.#cursor;
    this.#nodes.startDocument();
    let column = cursor.skip();
    const hasDirectives = column === 0 && cursor.character === "%";
    while (column === 0 && cursor.character === "%") {
      this.#nodes.tags.declare(cursor);
      column = cursor.skip();
    }
    if (column === -1 && cursor.character === "-") {
      cursor.at += "---".length;
      cursor.mayBegin = false;
      return true;
    }
    if (hasDirectives) cursor.fail("expected --- after the directives");
    return column !== -1 || cursor.character === ".";
  }

  #endDocument(): void {
    const cursor = this.#cursor;
    let column = cursor.skip();
    if (column !== -1) {
      cursor.fail("unexpected content after the document: indent it, or put --- before it");
    }
    while (column === -1 && cursor.character === ".") {
      cursor.at += "...".length;
      column = cursor.skip();
    }
    if (column !== -1 && cursor.character !== "%") {
      cursor.fail("expected --- to start a new document after ...");
    }
  }
}
