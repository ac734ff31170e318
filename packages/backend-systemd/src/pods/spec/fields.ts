/**
 * Reads a mapping field by field. Fields that were never read are refused, so that none is silently
 * ignored.
 */

import { BackendError, DecimalNumber, type ManifestValue } from "@engenho/sdk";
import type { Mapping } from "../../manifest.ts";
import { parseQuantity } from "./quantity.ts";

/** What all mappings of one manifest collect. */
interface Findings {
  readonly mappings: Fields[];
  /** What is wrong, by field path. */
  readonly problems: Map<string, string>;
  readonly warnings: Set<string>;
}

const unsupported = "is not supported by the systemd backend: remove it";

/**
 * One mapping of a manifest. A getter returns undefined for an invalid value, and `end` reports all
 * of them together.
 */
export class Fields {
  readonly #path: string;
  readonly #mapping: Mapping;
  readonly #read = new Set<string>();
  readonly #findings: Findings;

  /** @param path The mapping's path in error messages, such as `spec`. */
  constructor(mapping: Mapping, path = "", parent?: Fields) {
    this.#path = path;
    this.#mapping = mapping;
    this.#findings =
      parent === undefined
        ? { mappings: [], problems: new Map(), warnings: new Set() }
        : parent.#findings;
    this.#findings.mappings.push(this);
  }

  /**
   * Whether the field asks for something. Tools generate empty fields, such as `status: {}` and
   * `tolerations: []`.
   */
  has(name: string): boolean {
    const value = this.#mapping.get(name) ?? null;
    if (value instanceof Map) return value.size > 0;
    return Array.isArray(value) ? value.length > 0 : value !== null && value !== "";
  }

  /** Whether the field is a string, for fields that may also be a number. */
  isText(name: string): boolean {
    return typeof this.#mapping.get(name) === "string";
  }

  /**
   * An empty string counts as absent, as in Kubernetes.
   * @param pattern An anchored pattern that the string must match.
   */
  text(name: string, pattern?: RegExp): string | undefined {
    const text = this.#get(name, "a string without NUL characters", (value) =>
      isText(value) ? value : undefined,
    );
    if (text === undefined || text === "") return undefined;
    if (pattern === undefined || pattern.test(text)) return text;
    this.refuse(name, `must match ${pattern.source}`);
    return undefined;
  }

  required(name: string, pattern?: RegExp): string {
    const text = this.text(name, pattern);
    if (text === undefined) this.refuse(name, "is missing");
    return text ?? "";
  }

  oneOf<const Choice extends string>(
    name: string,
    ...choices: readonly Choice[]
  ): Choice | undefined {
    const text = this.text(name);
    const choice = choices.find((each) => each === text);
    if (text !== undefined && choice === undefined)
      this.refuse(name, `must be ${choices.join(" or ")}`);
    return choice;
  }

  /** A non-negative integer. */
  count(name: string, maximum = 9_999_999_999): number | undefined {
    return this.#get(name, `an integer from 0 to ${maximum}`, (value) => countOf(value, maximum));
  }

  counts(name: string): readonly number[] {
    const read = (value: ManifestValue): readonly number[] | undefined => {
      if (!Array.isArray(value)) return undefined;
      const counts = value.map((each: ManifestValue) => countOf(each, 2 ** 31 - 1));
      return counts.every((each) => each !== undefined) ? counts : undefined;
    };
    return this.#get(name, "a list of non-negative integers", read) ?? [];
  }

  /** A Kubernetes quantity: `0.5`, `500m`, `64Mi`. Zero counts as absent, as in a limit. */
  quantity(name: string): number | undefined {
    const amount = this.#get(name, "a quantity such as 0.5, 500m or 64Mi", (value) => {
      const text = value instanceof DecimalNumber ? value.text : value;
      return typeof text === "string" ? parseQuantity(text) : undefined;
    });
    return amount === 0 ? undefined : amount;
  }

  flag(name: string): boolean | undefined {
    return this.#get(name, "true or false", (value) =>
      typeof value === "boolean" ? value : undefined,
    );
  }

  texts(name: string): readonly string[] {
    const read = (value: ManifestValue): readonly string[] | undefined =>
      Array.isArray(value) && value.every(isText) ? value : undefined;
    return this.#get(name, "a list of strings without NUL characters", read) ?? [];
  }

  fields(name: string): Fields | undefined {
    return this.#get(name, "a mapping", (value) =>
      value instanceof Map ? new Fields(value as Mapping, this.#pathOf(name), this) : undefined,
    );
  }

  list(name: string): readonly Fields[] {
    const read = (value: ManifestValue): readonly Fields[] | undefined => {
      if (!Array.isArray(value) || !value.every((each) => each instanceof Map)) return undefined;
      const path = this.#pathOf(name);
      return value.map((each, index) => new Fields(each as Mapping, `${path}[${index}]`, this));
    };
    return this.#get(name, "a list of mappings", read) ?? [];
  }

  /** A mapping of strings. Unlike other strings, these may contain NUL characters. */
  entries(name: string): ReadonlyMap<string, string> {
    const entries = new Map<string, string>();
    const fields = this.fields(name);
    if (fields === undefined) return entries;
    for (const key of fields.#mapping.keys()) {
      const text = fields.#get(key, "a string", (value) =>
        typeof value === "string" ? value : undefined,
      );
      entries.set(key, text ?? "");
    }
    return entries;
  }

  /** Accepts fields that ask for nothing on a single host. */
  ignore(...names: readonly string[]): void {
    for (const name of names) this.#read.add(name);
  }

  /** Accepts every field of this mapping that has not been read. */
  ignoreOthers(): void {
    this.ignore(...this.#mapping.keys());
  }

  /** Accepts a field that has no effect here, with a warning if it is set. */
  ignoreWithWarning(name: string, reason: string): void {
    this.ignore(name);
    if (this.has(name)) this.warn(name, reason);
  }

  /** Accepts an unsupported flag only if it has its default value. */
  onlyDefault(name: string, defaultValue: boolean): void {
    if (this.flag(name) === !defaultValue) this.refuse(name);
  }

  warn(name: string, reason: string): void {
    this.#findings.warnings.add(`${this.#pathOf(name)} has no effect: ${reason}`);
  }

  /**
   * Only a field's first problem is kept. `problem` must not quote the value, which may be a
   * secret.
   */
  refuse(name: string, problem: string = unsupported): void {
    const { problems } = this.#findings;
    const path = this.#pathOf(name);
    if (!problems.has(path)) problems.set(path, problem);
  }

  /**
   * Refuses every field of the manifest that has not been read, and returns the warnings. Call it
   * last.
   *
   * @throws BackendError `invalid_manifest` that names every refused field.
   */
  end(): readonly string[] {
    const { mappings, problems, warnings } = this.#findings;
    for (const fields of mappings) {
      for (const name of fields.#mapping.keys())
        if (!fields.#read.has(name) && fields.has(name)) fields.refuse(name);
    }
    const [field] = problems.keys();
    if (field !== undefined)
      throw new BackendError("invalid_manifest", describeProblems(problems), { field });
    return [...warnings];
  }

  #pathOf(name: string): string {
    return this.#path === "" ? name : `${this.#path}.${name}`;
  }

  /** @param read Returns undefined if the value has the wrong type. */
  #get<Value>(
    name: string,
    expected: string,
    read: (value: ManifestValue) => Value | undefined,
  ): Value | undefined {
    this.#read.add(name);
    const value = this.#mapping.get(name) ?? null;
    if (value === null) return undefined;
    const result = read(value);
    if (result === undefined) this.refuse(name, `must be ${expected}`);
    return result;
  }
}

function isText(value: unknown): value is string {
  return typeof value === "string" && !value.includes("\0") && value.isWellFormed();
}

function countOf(value: ManifestValue, maximum: number): number | undefined {
  const isCount = value instanceof DecimalNumber && /^\d{1,10}$/.test(value.text);
  return isCount && Number(value.text) <= maximum ? Number(value.text) : undefined;
}

function describeProblems(problems: ReadonlyMap<string, string>): string {
  const sentences = [...problems].map(([path, problem]) => ({ path, problem }));
  const paths = sentences.filter(({ problem }) => problem === unsupported).map(({ path }) => path);
  const isGrouped = paths.length > 1;
  const parts = sentences
    .filter(({ problem }) => !isGrouped || problem !== unsupported)
    .map(({ path, problem }) => `${path} ${problem}`);
  if (isGrouped)
    parts.push(`${paths.join(", ")} are not supported by the systemd backend: remove them`);
  return parts.join("; ");
}
