/** Schemas for `kubectl explain`: the fields of each kind and their types. */

import { type Field, fieldsOf, jsonFieldsOf, typeName } from "../schema/schema.ts";
import { isObject, type JsonObject } from "../values/json.ts";
import { at } from "../values/read.ts";
import type { Kind } from "./kind.ts";

/** Schemas of the types that have no fields of their own. */
const scalars: Readonly<Record<string, JsonObject>> = {
  string: { type: "string" },
  bytes: { type: "string" },
  quantity: { type: "string" },
  intOrString: { type: "string" },
  time: { type: "string" },
  microTime: { type: "string" },
  bool: { type: "boolean" },
  int32: { type: "integer" },
  int64: { type: "integer" },
  double: { type: "number" },
  raw: { type: "object" },
  fieldsV1: { type: "object" },
};

const identity = { apiVersion: { type: "string" }, kind: { type: "string" } };

/** The schemas of these kinds and of every type that they refer to. */
export function schemasOf(kinds: readonly Kind[]): JsonObject {
  const schemas: JsonObject = {};
  const add = (type: string): void => {
    if (schemas[type] !== undefined || fieldsOf(type) === undefined) return;
    const fields = [...(jsonFieldsOf(type) ?? [])];
    schemas[type] = {
      type: "object",
      properties: Object.fromEntries(fields.map(([name, field]) => [name, schemaOf(field)])),
    };
    for (const [, field] of fields) add(field.type);
  };
  for (const kind of kinds) {
    const { group, version } = kind;
    const type = kind.custom === undefined ? typeName(kind) : `${group}.${version}.${kind.kind}`;
    add("meta.ObjectMeta");
    add(type);
    const known = schemas[type];
    const declared = at(kind.custom, "schema", "openAPIV3Schema");
    const base = isObject(known) ? known : isObject(declared) ? declared : { type: "object" };
    const properties = isObject(base["properties"]) ? base["properties"] : {};
    schemas[type] = {
      ...base,
      properties: { ...identity, metadata: referenceTo("meta.ObjectMeta"), ...properties },
      "x-kubernetes-group-version-kind": [{ group, version, kind: kind.kind }],
    };
  }
  return schemas;
}

function referenceTo(type: string): JsonObject {
  return { $ref: `#/components/schemas/${type}` };
}

function schemaOf({ type, holds }: Field): JsonObject {
  const one = scalars[type] ?? referenceTo(type);
  if (holds === "list") return { type: "array", items: one };
  return holds === "map" ? { type: "object", additionalProperties: one } : one;
}
