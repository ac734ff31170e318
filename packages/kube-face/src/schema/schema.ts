/**
 * The fields of Kubernetes' built-in types: their protobuf numbers, their types, and how their
 * lists merge.
 */

import type { Kind } from "../kinds/kind.ts";
import { coreTypes } from "./data/core-types.ts";
import { otherTypes } from "./data/other-types.ts";

export interface Field {
  /** The protobuf field number. */
  readonly number: number;
  /** The JSON name; empty for an inlined struct. */
  readonly name: string;
  /** A scalar, a special type such as `quantity`, or the name of a struct. */
  readonly type: string;
  /** Another type that the value can have instead, such as `bool` or `[string]`. */
  readonly alternative: string | undefined;
  /** A `map` has string keys. */
  readonly holds: "one" | "list" | "map";
  /** Whether the field is a pointer in Go, so that a zero value differs from an absent one. */
  readonly isPointer: boolean;
  /** Whether the field is `omitempty` in Go, so that a zero value is not serialized. */
  readonly isOptional: boolean;
  /**
   * The item field by which a strategic merge patch merges the list, or `set`. Undefined: the list
   * is replaced.
   */
  readonly mergeKey: string | undefined;
  /**
   * How server-side apply merges the value: as a set, as a whole, or as a list with these keys.
   * Undefined: its type decides.
   */
  readonly ownedBy: "set" | "atomic" | readonly string[] | undefined;
}

/**
 * Each type's line in the generated data: `number:name:type:mergeKey:ownedBy` for each field. Lines
 * are parsed on first use.
 */
const texts = new Map<string, string>(
  `${coreTypes}${otherTypes}`
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => {
      const [name = ""] = line.split(" ", 1);
      return [name, line.slice(name.length + 1)];
    }),
);
const known = new Map<string, readonly Field[]>();

/** The fields of a type in declaration order; undefined for an unknown type. */
export function fieldsOf(type: string): readonly Field[] | undefined {
  const text = texts.get(type);
  if (text === undefined) return undefined;
  return known.getOrInsertComputed(type, () =>
    text
      .split(" ")
      .filter((word) => word.includes(":"))
      .map(readField),
  );
}

const byName = new Map<string, ReadonlyMap<string, Field>>();

/**
 * The fields of a type by JSON name, with inlined structs expanded; undefined for an unknown type.
 */
export function jsonFieldsOf(type: string): ReadonlyMap<string, Field> | undefined {
  const fields = fieldsOf(type);
  if (fields === undefined) return undefined;
  return byName.getOrInsertComputed(type, () => {
    const entries = fields.flatMap((field) =>
      field.name === "" ? [...(jsonFieldsOf(field.type) ?? [])] : [[field.name, field] as const],
    );
    return new Map(entries);
  });
}

/** The name of a kind's type. The type of a custom kind is unknown. */
export function typeName({ group, version, kind, custom }: Kind): string {
  return custom === undefined ? `${(group || "core").split(".")[0]}.${version}.${kind}` : "custom";
}

function readField(text: string): Field {
  const [number = "", name = "", declared = "", mergeKey = "", owned = ""] = text.split(":");
  const isPointer = declared.startsWith("*");
  const isOptional = declared.startsWith("?");
  const full = isPointer || isOptional ? declared.slice(1) : declared;
  const holds = full.startsWith("[") ? "list" : full.startsWith("{") ? "map" : "one";
  const [type = "", alternative] = (holds === "one" ? full : full.slice(1, -1)).split("|");
  const isWhole = owned === "atomic" || (holds === "one" && isAtomicType(type));
  return {
    number: Number(number),
    name,
    type,
    alternative,
    holds,
    isPointer,
    isOptional,
    mergeKey: mergeKey === "" ? undefined : mergeKey,
    ownedBy: isWhole ? "atomic" : listOwnership(owned),
  };
}

function listOwnership(text: string): Field["ownedBy"] {
  if (text === "") return undefined;
  return text === "set" ? "set" : text.split(",");
}

/** Whether server-side apply treats a struct of this type as a single value. */
export function isAtomicType(type: string): boolean {
  return texts.get(type)?.startsWith("atomic") ?? false;
}
