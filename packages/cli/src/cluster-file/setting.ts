/** A value in a YAML file together with its line number, so that every error can name the line. */

import { BackendError, type ManifestValue, readSettings, type Settings } from "@engenho/sdk";
import { findPasteMistake } from "../files/paste-mistakes.ts";

interface Source extends Settings {
  readonly file: string;
  readonly lines: readonly string[];
}

export class Setting {
  /** `cluster.yaml:7` */
  readonly place: string;
  readonly #source: Source;
  readonly #name: string;
  readonly #node: ManifestValue;
  readonly #line: number;

  /** @param line The line of the nearest key. */
  private constructor(source: Source, name: string, node: ManifestValue, line: number) {
    this.place = `${source.file}:${line}`;
    this.#source = source;
    this.#name = name;
    this.#node = node;
    this.#line = line;
  }

  /** Parses a file with exactly one document. Empty documents are ignored. */
  static parse(file: string, text: string): Setting {
    const source = readSource(file, text);
    const [first, second] = source.documents.map(
      (node) => new Setting(source, "a cluster file", node, source.lineOf(node) ?? 1),
    );
    if (first === undefined) throw invalid(`${file}:1`, "the file is empty: it needs faces");
    if (second !== undefined && !first.has("kind"))
      throw second.error("must have one document, but a second begins here");
    return first;
  }

  has(key: string): boolean {
    return this.#node instanceof Map && this.#node.has(key);
  }

  get isMapping(): boolean {
    return this.#node instanceof Map;
  }

  /** @param problem Continues a sentence that begins with the setting's name. */
  error(problem: string): BackendError {
    return invalid(this.place, `${this.#name} ${problem}`);
  }

  text(): string {
    const value = this.#node;
    if (typeof value !== "string") throw this.error("must be a single value");
    if (value === "") throw this.error("is empty");
    return value;
  }

  /**
   * Its keys and values, and the words of its comments. Indentation, quotes and line ends are left
   * out, because a checkout or a template may change them.
   */
  words(): readonly string[] {
    const [first = "", ...later] = this.#source.lines.slice(this.#line - 1);
    const depth = first.search(/[^\s-]/);
    const end = later.findIndex((line) => /^\s*[^\s#]/.test(line) && line.search(/\S/) <= depth);
    const inner = later.slice(0, end === -1 ? undefined : end);
    const comments = [first, ...inner.filter((line) => line.search(/\S/) > depth)].flatMap(
      (line) => /\s(#.*)/.exec(line.trimEnd())?.[1]?.split(/\s+/) ?? [],
    );
    return [...wordsOf(this.#node), ...comments];
  }

  /** Accepts the words that Kubernetes' YAML reads as booleans. */
  boolean(): boolean {
    if (/^(?:true|yes|on)$/i.test(this.text())) return true;
    if (/^(?:false|no|off)$/i.test(this.text())) return false;
    throw this.error("must be one of true, false");
  }

  oneOf<const T extends string>(choices: readonly T[]): T {
    const choice = choices.find((one) => one === this.text());
    if (choice === undefined) throw this.error(`must be one of ${choices.join(", ")}`);
    return choice;
  }

  /**
   * Returns the items of a list, which must not be empty. A single value counts as a list of one.
   */
  items(): readonly Setting[] {
    if (!Array.isArray(this.#node)) return [this];
    if (this.#node.length === 0) throw this.error("is empty");
    return this.#node.map(
      (item: ManifestValue) =>
        new Setting(
          this.#source,
          `an item of ${this.#name}`,
          item,
          this.#source.lineOf(item) ?? this.#line,
        ),
    );
  }

  /** Like `items`, for a list whose last item may have been removed. */
  itemsOrNone(): readonly Setting[] {
    const node = this.#node;
    const isEmpty = Array.isArray(node) ? node.length === 0 : node === null || node === "";
    return isEmpty ? [] : this.items();
  }

  fields<R extends string, O extends string = never>(
    required: readonly R[],
    optional: readonly O[] = [],
  ): Record<R, Setting> & Partial<Record<O, Setting>> {
    if (!(this.#node instanceof Map))
      throw this.error(`must be a mapping with ${required.join(", ")}`);
    const known: readonly string[] = [...required, ...optional];
    const fields: Record<string, Setting> = {};
    for (const [name, value] of this.#node as ReadonlyMap<string, ManifestValue>) {
      const line = this.#source.lineOf(this.#node, name) ?? this.#line;
      const field = new Setting(this.#source, name, value, line);
      if (!known.includes(name))
        throw field.error(`is unknown: ${this.#name} accepts ${known.join(", ")}`);
      fields[name] = field;
    }
    const missing = required.find((name) => fields[name] === undefined);
    if (missing !== undefined) throw this.error(`needs ${missing}`);
    return fields as Record<R, Setting> & Partial<Record<O, Setting>>;
  }
}

function wordsOf(node: ManifestValue): readonly string[] {
  if (Array.isArray(node)) return node.flatMap(wordsOf);
  if (!(node instanceof Map)) return typeof node === "string" ? [node] : [];
  const keys: string[] = [...node.keys()];
  return keys.sort().flatMap((key) => [key, ...wordsOf(node.get(key))]);
}

function invalid(place: string, problem: string): BackendError {
  return new BackendError("invalid_manifest", `${place}: ${problem}`);
}

function readSource(file: string, text: string): Source {
  const lines = text.split(/\r\n?|\n/);
  const mistake = findPasteMistake(text);
  if (mistake !== undefined) throw new BackendError("invalid_manifest", `${file}:${mistake}`);
  try {
    return { ...readSettings(Buffer.from(text)), file, lines };
  } catch (error) {
    if (!BackendError.is(error)) throw error;
    const [, line = "1", problem = error.reason] =
      /^line (\d+), column \d+: (.*)/.exec(error.reason) ?? [];
    const endsInColon = /: \w+:(?: |$)/.test(lines[Number(line) - 1] ?? "");
    throw invalid(
      `${file}:${line}`,
      endsInColon ? 'quote a value that ends in a colon ("memory:")' : problem,
    );
  }
}
