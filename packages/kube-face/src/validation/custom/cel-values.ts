/** Converts JSON to CEL values. The schema decides each type, as it does in Kubernetes. */

import { type CelInput, isCelError } from "@bufbuild/cel";
import { isList, isObject, type Json, jsonTypeOf, plainText } from "../../values/json.ts";
import { at, textAt } from "../../values/read.ts";
import { Budget } from "./budget.ts";
import { compileProgram } from "./cel-program.ts";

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

const toTimestamp = compileProgram("timestamp(text)");
const toDuration = compileProgram("duration(text)");

/** Remembers converted objects and lists, because the rules of every enclosing level read them again. */
export class CelConverter {
  readonly #converted = new WeakMap<object, CelInput>();

  convert(value: Json, schema: Json | undefined): CelInput {
    if (value === null || typeof value === "boolean") return value;
    if (typeof value === "string") return fromString(value, textAt(schema, "format"));
    if (jsonTypeOf(value) === "number") return fromNumber(plainText(value), schema);
    const container = value as object;
    let converted = this.#converted.get(container);
    if (converted === undefined) {
      converted = isList(value)
        ? value.map((item) => this.convert(item, at(schema, "items")))
        : this.#convertObject(value, schema);
      this.#converted.set(container, converted);
    }
    return converted;
  }

  #convertObject(object: Json, schema: Json | undefined): CelInput {
    const fields = new Map<string, CelInput>();
    for (const [name, value] of Object.entries(isObject(object) ? object : {})) {
      const declared = at(schema, "properties", name);
      // A null field counts as absent, so that has() is false for it.
      if (value === undefined || (value === null && declared !== undefined)) continue;
      const converted = this.convert(value, declared ?? at(schema, "additionalProperties"));
      for (const key of declared === undefined ? [name] : celNamesOf(name))
        fields.set(key, converted);
    }
    return fields;
  }
}

function fromNumber(text: string, schema: Json | undefined): CelInput {
  if (at(schema, "type") === "number" || !Number.isInteger(Number(text))) return Number(text);
  return BigInt(/^-?\d+$/.test(text) ? text : Number(text));
}

function fromString(text: string, format: string | undefined): CelInput {
  if (format === "byte") return new Uint8Array(Buffer.from(text, "base64"));
  if (format !== "date" && format !== "date-time" && format !== "duration") return text;
  const program = format === "duration" ? toDuration : toTimestamp;
  const result = program.run(
    { text: format === "date" ? `${text}T00:00:00Z` : text },
    new Budget(),
  );
  return isCelError(result) ? text : result;
}
