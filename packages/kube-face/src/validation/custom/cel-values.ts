/** Converts JSON to CEL values. The schema decides each type, as it does in Kubernetes. */

import {
  type CelInput,
  type CelList,
  celList,
  type CelMap,
  celMap,
  isCelError,
} from "@bufbuild/cel";
import { isList, isObject, type Json, jsonTypeOf, plainText } from "../../values/json.ts";
import { at, listAt, textAt } from "../../values/read.ts";
import { Budget } from "./budget.ts";
import { unorderedList } from "./cel-lists.ts";
import { asObjectPart } from "./cel-optional.ts";
import { compileProgram, type Program } from "./cel-program.ts";
import { nanosecondsOf } from "./durations.ts";

const escapes: Readonly<Record<string, string>> = {
  __: "__underscores__",
  ".": "__dot__",
  "-": "__dash__",
  "/": "__slash__",
};

const reservedWords =
  /^(?:true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;

/** The names under which a rule can select a declared field. */
export function celNamesOf(field: string): readonly string[] {
  if (reservedWords.test(field)) return [field, `__${field}__`];
  return [field.replaceAll(/__|[./-]/g, (text) => escapes[text] ?? text)];
}

const toTimestamp = compileProgram("timestamp(self)");
const toDuration = compileProgram("duration(self)");

/**
 * Remembers converted objects and lists, because the rules of every enclosing level read them
 * again.
 */
export class CelConverter {
  readonly #converted = new WeakMap<object, CelInput>();

  convert(value: Json, schema: Json | undefined): CelInput {
    if (value === null || typeof value === "boolean") return value;
    if (typeof value === "string") return fromString(value, textAt(schema, "format"));
    if (jsonTypeOf(value) === "number") return fromNumber(plainText(value), schema);
    const container = value as object;
    return this.#converted.getOrInsertComputed(container, () =>
      asObjectPart(
        isList(value) ? this.#convertList(value, schema) : this.#convertObject(value, schema),
      ),
    );
  }

  #convertList(list: readonly Json[], schema: Json | undefined): CelList {
    const items = list.map((item) => this.convert(item, at(schema, "items")));
    const listType = at(schema, "x-kubernetes-list-type");
    if (listType !== "set" && listType !== "map") return celList(items);
    const keys = listAt(schema, "x-kubernetes-list-map-keys").map(plainText);
    return unorderedList(items, keys.flatMap(celNamesOf));
  }

  #convertObject(object: Json, schema: Json | undefined): CelMap {
    const fields = new Map<string, CelInput>();
    for (const [name, value] of Object.entries(isObject(object) ? object : {})) {
      const declared = at(schema, "properties", name);
      // A null field counts as absent, so that has() is false for it.
      if (value === undefined || (value === null && declared !== undefined)) continue;
      const converted = this.convert(value, declared ?? at(schema, "additionalProperties"));
      for (const key of declared === undefined ? [name] : celNamesOf(name))
        fields.set(key, converted);
    }
    // The library's has() takes a key whose value is null for absent.
    return Object.assign(celMap(fields), { has: (key: unknown) => fields.has(key as string) });
  }
}

function fromNumber(text: string, schema: Json | undefined): CelInput {
  if (at(schema, "type") === "number" || !Number.isInteger(Number(text))) return Number(text);
  return BigInt(/^-?\d+$/.test(text) ? text : Number(text));
}

function fromString(text: string, format: string | undefined): CelInput {
  if (format === "byte") return new Uint8Array(Buffer.from(text, "base64"));
  if (format === "duration") return parseWith(toDuration, `${nanosecondsOf(text)}ns`) ?? text;
  if (format === "date") return parseWith(toTimestamp, `${text}T00:00:00Z`) ?? text;
  return format === "date-time" ? (parseWith(toTimestamp, text) ?? text) : text;
}

function parseWith(program: Program, text: string): CelInput | undefined {
  const result = program.run({ self: text }, new Budget());
  return isCelError(result) ? undefined : result;
}
