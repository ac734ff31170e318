/** A value of a YAML file that knows its line, so that every refusal can name it. */

import { BackendError } from "@engenho/sdk";
import {
  type Document,
  type ErrorCode,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
} from "yaml";

interface Source {
  readonly document: Document;
  readonly placeOf: (offset: number) => string;
}

/** For the usual mistakes, which the parser names in the terms of YAML's specification. */
const plainer: Partial<Record<ErrorCode, string>> = {
  BLOCK_AS_IMPLICIT_KEY:
    'check the indentation, and quote a value that ends in a colon ("memory:")',
  MULTILINE_IMPLICIT_KEY: 'expected "key: value", with an ordinary space after the colon',
};

export class Setting {
  /** `cluster.yaml:7` */
  readonly place: string;
  readonly #source: Source;
  readonly #name: string;
  readonly #node: unknown;

  /** @param marker The node whose line counts: the key, where there is one. */
  private constructor(source: Source, name: string, node: unknown, marker: unknown = node) {
    this.place = source.placeOf((isNode(marker) ? marker.range?.[0] : undefined) ?? 0);
    this.#source = source;
    this.#name = name;
    this.#node = isAlias(node) ? node.resolve(source.document) : node;
  }

  /** The one document of a file; empty ones do not count. */
  static parse(file: string, text: string): Setting {
    const lineCounter = new LineCounter();
    const placeOf = (offset: number): string => `${file}:${lineCounter.linePos(offset).line}`;
    // With the failsafe schema every scalar is a text: a namespace may be called 007 or true.
    const options = { lineCounter, prettyErrors: false, schema: "failsafe" };
    const documents = parseAllDocuments(text.replaceAll(/\r\n?/g, "\n"), options);
    const [error] = documents.flatMap(({ errors }) => errors);
    if (error !== undefined)
      throw invalid(placeOf(error.pos[0]), plainer[error.code] ?? error.message);
    const [first, second] = documents
      .filter(({ contents }) => !isScalar(contents) || contents.value !== "")
      .map((document) => new Setting({ document, placeOf }, "a cluster file", document.contents));
    if (first === undefined) throw invalid(`${file}:1`, "the file is empty: it needs faces");
    if (second !== undefined) throw second.wrong("has one document, and a second begins here");
    return first;
  }

  get isMapping(): boolean {
    return isMap(this.#node);
  }

  /** @param problem Continues a sentence that begins with the setting's name. */
  wrong(problem: string): BackendError {
    return invalid(this.place, `${this.#name} ${problem}`);
  }

  text(): string {
    const value = isScalar(this.#node) ? this.#node.value : undefined;
    if (typeof value !== "string") throw this.wrong("must be a single value");
    if (value === "") throw this.wrong("is empty");
    return value;
  }

  oneOf<const T extends string>(choices: readonly T[]): T {
    const choice = choices.find((one) => one === this.text());
    if (choice === undefined) throw this.wrong(`must be one of ${choices.join(", ")}`);
    return choice;
  }

  /** At least one; a single value is a list of one. */
  items(): readonly Setting[] {
    if (!isSeq(this.#node)) return [this];
    if (this.#node.items.length === 0) throw this.wrong("is empty");
    return this.#node.items.map(
      (item) => new Setting(this.#source, `an item of ${this.#name}`, item),
    );
  }

  fields<R extends string, O extends string = never>(
    required: readonly R[],
    optional: readonly O[] = [],
  ): Record<R, Setting> & Partial<Record<O, Setting>> {
    if (!isMap(this.#node)) throw this.wrong(`must be a mapping with ${required.join(", ")}`);
    const known: readonly string[] = [...required, ...optional];
    const fields: Record<string, Setting> = {};
    for (const { key, value } of this.#node.items) {
      const name = String(key);
      const field = new Setting(this.#source, name, value, key);
      if (!known.includes(name))
        throw field.wrong(`is unknown: ${this.#name} takes ${known.join(", ")}`);
      fields[name] = field;
    }
    const missing = required.find((name) => fields[name] === undefined);
    if (missing !== undefined) throw this.wrong(`needs ${missing}`);
    return fields as Record<R, Setting> & Partial<Record<O, Setting>>;
  }
}

function invalid(place: string, problem: string): BackendError {
  return new BackendError("invalid_manifest", `${place}: ${problem}`);
}
