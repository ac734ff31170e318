/** Reads a mapping field by field, and refuses those that were not read: what is not run must not be dropped. */

import { DecimalNumber, type ManifestValue } from "@engenho/sdk";
import { asMapping, type Mapping, refuse } from "../manifest.ts";

/** One mapping of a manifest. Every method is a BackendError `invalid_manifest` for a value of another type. */
export class Fields {
  readonly #path: string;
  readonly #mapping: Mapping;
  readonly #read = new Set<string>();
  readonly #parts: Fields[] = [];

  /** @param path Stands before the names of fields in errors: `spec`. */
  constructor(value: ManifestValue, path: string, whole?: Fields) {
    this.#path = path;
    this.#mapping = asMapping(value, path);
    if (whole !== undefined) whole.#parts.push(this);
  }

  /** The path of one of its fields, for errors. */
  path(name: string): string {
    return this.#path === "" ? name : `${this.#path}.${name}`;
  }

  /** @param pattern What it must look like; anchored by itself. */
  text(name: string, pattern: RegExp = /^[^\0]*$/): string | undefined {
    const text = this.#take(name, (value) => (typeof value === "string" ? value : undefined));
    if (text === undefined || pattern.test(text)) return text;
    return refuse(this.path(name), `must match ${pattern.source}`);
  }

  required(name: string, pattern?: RegExp): string {
    return this.text(name, pattern) ?? refuse(this.path(name), "is missing");
  }

  /** A whole number from 0 on. */
  count(name: string, most: number = Infinity): number | undefined {
    return this.#take(name, (value) => {
      const isCount = value instanceof DecimalNumber && /^\d{1,10}$/.test(value.text);
      if (isCount && Number(value.text) > most) refuse(this.path(name), `must be at most ${most}`);
      return isCount ? Number(value.text) : undefined;
    });
  }

  /** A number with a unit, as Kubernetes writes amounts: `0.5`, `500m`, `64Mi`. */
  quantity(name: string): number | undefined {
    return this.#take(name, (value) => {
      const text = value instanceof DecimalNumber ? value.text : value;
      const parts = /^(\d+\.?\d*)(m|[kKMGT]?)(i?)$/.exec(typeof text === "string" ? text : "");
      if (parts === null) return undefined;
      const [, number, unit = "", binary] = parts;
      const power = unit === "m" ? -1 : ["", "K", "M", "G", "T"].indexOf(unit.toUpperCase());
      return Number(number) * (binary === "i" ? 1024 : 1000) ** power;
    });
  }

  flag(name: string): boolean | undefined {
    return this.#take(name, (value) => (typeof value === "boolean" ? value : undefined));
  }

  texts(name: string): readonly string[] | undefined {
    return this.#take(name, (value) =>
      Array.isArray(value) && value.every((each) => typeof each === "string") ? value : undefined,
    );
  }

  fields(name: string): Fields | undefined {
    return this.#take(name, (value) => new Fields(value, this.path(name), this));
  }

  list(name: string): readonly Fields[] {
    const read = (value: ManifestValue, index: number): Fields =>
      new Fields(value, `${this.path(name)}[${index}]`, this);
    return this.#take(name, (value) => (Array.isArray(value) ? value.map(read) : undefined)) ?? [];
  }

  entries(name: string): ReadonlyMap<string, string> {
    const fields = this.fields(name);
    if (fields === undefined) return new Map();
    return new Map([...fields.#mapping.keys()].map((each) => [each, fields.text(each) ?? ""]));
  }

  /** Fields that may be there and change nothing on a single host. */
  ignore(...names: readonly string[]): void {
    for (const name of names) this.#read.add(name);
  }

  /** To be called when everything was read that has a meaning here, in the mappings within this one too. */
  end(): void {
    for (const [name, value] of this.#mapping) {
      // Tools write fields that say nothing: `status: {}`.
      const isEmpty = value === null || (value instanceof Map && value.size === 0);
      if (!this.#read.has(name) && !isEmpty) refuse(this.path(name), "is not supported here");
    }
    for (const part of this.#parts) part.end();
  }

  /** @param read Gives undefined for a value of another type. */
  #take<Value>(name: string, read: (value: ManifestValue) => Value | undefined): Value | undefined {
    this.#read.add(name);
    const value = this.#mapping.get(name) ?? null;
    if (value === null) return undefined;
    return read(value) ?? refuse(this.path(name), "is of another type than this has");
  }
}
