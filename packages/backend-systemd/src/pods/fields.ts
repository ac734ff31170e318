/** Reads a mapping field by field. Fields that were never read are refused, so that none is silently ignored. */

import { DecimalNumber, type ManifestValue } from "@engenho/sdk";
import { asMapping, type Mapping, refuse } from "../manifest.ts";

/** One mapping of a manifest. Every getter throws a BackendError `invalid_manifest` if the value has the wrong type. */
export class Fields {
  readonly #path: string;
  readonly #mapping: Mapping;
  readonly #read = new Set<string>();
  readonly #children: Fields[] = [];

  /** @param path The mapping's path in error messages, such as `spec`. */
  constructor(value: ManifestValue, path: string, parent?: Fields) {
    this.#path = path;
    this.#mapping = asMapping(value, path);
    if (parent !== undefined) parent.#children.push(this);
  }

  /** The path of one of its fields, for error messages. */
  path(name: string): string {
    return this.#path === "" ? name : `${this.#path}.${name}`;
  }

  /** @param pattern An anchored pattern that the string must match. */
  text(name: string, pattern: RegExp = /^[^\0]*$/): string | undefined {
    const text = this.#get(name, "a string", (value) =>
      typeof value === "string" ? value : undefined,
    );
    if (text === undefined || pattern.test(text)) return text;
    return refuse(this.path(name), `must match ${pattern.source}`);
  }

  required(name: string, pattern?: RegExp): string {
    return this.text(name, pattern) ?? refuse(this.path(name), "is missing");
  }

  /** A non-negative integer. */
  count(name: string, maximum: number = Infinity): number | undefined {
    return this.#get(name, "a non-negative integer", (value) => {
      const isCount = value instanceof DecimalNumber && /^\d{1,10}$/.test(value.text);
      if (isCount && Number(value.text) > maximum)
        refuse(this.path(name), `must be at most ${maximum}`);
      return isCount ? Number(value.text) : undefined;
    });
  }

  /** A Kubernetes quantity: `0.5`, `500m`, `64Mi`. */
  quantity(name: string): number | undefined {
    return this.#get(name, "a quantity such as 0.5, 500m or 64Mi", (value) => {
      const text = value instanceof DecimalNumber ? value.text : value;
      const parts = /^(\d+\.?\d*)(m|[kKMGT]?)(i?)$/.exec(typeof text === "string" ? text : "");
      if (parts === null) return undefined;
      const [, number, unit = "", binary] = parts;
      const power = unit === "m" ? -1 : ["", "K", "M", "G", "T"].indexOf(unit.toUpperCase());
      return Number(number) * (binary === "i" ? 1024 : 1000) ** power;
    });
  }

  flag(name: string): boolean | undefined {
    return this.#get(name, "true or false", (value) =>
      typeof value === "boolean" ? value : undefined,
    );
  }

  texts(name: string): readonly string[] | undefined {
    return this.#get(name, "a list of strings", (value) =>
      Array.isArray(value) && value.every((each) => typeof each === "string") ? value : undefined,
    );
  }

  fields(name: string): Fields | undefined {
    return this.#get(name, "a mapping", (value) => new Fields(value, this.path(name), this));
  }

  list(name: string): readonly Fields[] {
    const read = (value: ManifestValue, index: number): Fields =>
      new Fields(value, `${this.path(name)}[${index}]`, this);
    return (
      this.#get(name, "a list", (value) => (Array.isArray(value) ? value.map(read) : undefined)) ??
      []
    );
  }

  entries(name: string): ReadonlyMap<string, string> {
    const fields = this.fields(name);
    if (fields === undefined) return new Map();
    return new Map([...fields.#mapping.keys()].map((each) => [each, fields.text(each) ?? ""]));
  }

  /** Allows fields that have no effect on a single host. */
  ignore(...names: readonly string[]): void {
    for (const name of names) this.#read.add(name);
  }

  /** Refuses every field that has not been read, here and in nested mappings. Call it last. */
  end(): void {
    for (const [name, value] of this.#mapping) {
      // Tools generate empty fields, such as `status: {}`.
      const isEmpty = value === null || (value instanceof Map && value.size === 0);
      if (!this.#read.has(name) && !isEmpty)
        refuse(this.path(name), "is not supported by the systemd backend: remove it");
    }
    for (const child of this.#children) child.end();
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
    return read(value) ?? refuse(this.path(name), `must be ${expected}`);
  }
}
