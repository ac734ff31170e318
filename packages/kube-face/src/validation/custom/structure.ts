/**
 * Checks that a schema of a CustomResourceDefinition is structural, and uses its keywords as
 * Kubernetes allows.
 */

import { pruneBySchema, withCustomDefaults } from "../../schema/custom-schema.ts";
import { isObject, type JsonObject, plainText } from "../../values/json.ts";
import { at, listAt, objectAt, textAt } from "../../values/read.ts";
import { checkOneOf, forbiddenField, invalidValue, required, type Problems } from "../problems.ts";
import type { Budget } from "./budget.ts";
import { checkKeywords } from "./keywords.ts";
import { compilePattern } from "./patterns.ts";

/**
 * Every list item is identified by all of its list's keys, so their number multiplies the cost of
 * each write.
 */
const maxListKeys = 32;

const types = ["array", "boolean", "integer", "number", "object", "string"];
const unsupportedKeywords = [
  "$ref",
  "additionalItems",
  "definitions",
  "dependencies",
  "id",
  "patternProperties",
];

/** Checks one schema, without those nested in it. */
export function* checkStructure(schema: JsonObject, path: string, budget: Budget): Problems {
  yield* checkType(schema, path);
  yield* checkForbiddenKeywords(schema, path);
  yield* checkListType(schema, path);
  const mapType = "x-kubernetes-map-type";
  yield* checkOneOf(`${path}.${mapType}`, schema[mapType], ["atomic", "granular"]);
  const pattern = textAt(schema, "pattern");
  if (pattern !== undefined && compilePattern(pattern) === undefined) {
    yield invalidValue(`${path}.pattern`, pattern, "must be a valid regular expression");
  }
  yield* checkDefault(schema, `${path}.default`, budget);
}

function* checkType(schema: JsonObject, path: string): Problems {
  const type = textAt(schema, "type");
  const mayOmitType =
    schema["x-kubernetes-int-or-string"] === true ||
    schema["x-kubernetes-preserve-unknown-fields"] === true;
  if (type === undefined && !mayOmitType) {
    yield required(`${path}.type`, "must not be empty for specified object fields");
  }
  yield* checkOneOf(`${path}.type`, type, types);
  if (type === "array" && schema["items"] === undefined) {
    yield required(`${path}.items`, "must be specified");
  }
  if (schema["x-kubernetes-embedded-resource"] === true && type !== "object") {
    const detail = "must be object if x-kubernetes-embedded-resource is true";
    yield invalidValue(`${path}.type`, type ?? "", detail);
  }
}

function* checkForbiddenKeywords(schema: JsonObject, path: string): Problems {
  for (const keyword of unsupportedKeywords) {
    if (keyword in schema)
      yield forbiddenField(`${path}.${keyword}`, `${keyword} is not supported`);
  }
  if (schema["uniqueItems"] === true) {
    const detail = "uniqueItems cannot be set to true; use x-kubernetes-list-type: set";
    yield forbiddenField(`${path}.uniqueItems`, detail);
  }
  const hasProperties = Object.keys(objectAt(schema, "properties")).length > 0;
  if (hasProperties && (schema["additionalProperties"] ?? true) !== true) {
    const detail = "additionalProperties and properties are mutual exclusive";
    yield forbiddenField(`${path}.additionalProperties`, detail);
  }
  const preserve = "x-kubernetes-preserve-unknown-fields";
  if (schema[preserve] === false) {
    yield invalidValue(`${path}.${preserve}`, false, "must be true or undefined");
  }
}

function* checkListType(schema: JsonObject, path: string): Problems {
  const field = `${path}.x-kubernetes-list-type`;
  const listType = schema["x-kubernetes-list-type"];
  yield* checkOneOf(field, listType, ["atomic", "set", "map"]);
  if (listType !== undefined && schema["type"] !== "array") {
    const detail = "must be array if x-kubernetes-list-type is specified";
    yield invalidValue(`${path}.type`, schema["type"] ?? "", detail);
  }
  const items = objectAt(schema, "items");
  const mapType = items["x-kubernetes-map-type"] ?? null;
  if (listType === "set" && items["type"] === "object" && mapType !== "atomic") {
    const detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
    yield invalidValue(`${path}.items.x-kubernetes-map-type`, mapType, detail);
  }
  const keys = listAt(schema, "x-kubernetes-list-map-keys").map(plainText);
  if (listType === "map") yield* checkListKeys(keys, items, path);
  else if (keys.length > 0) {
    yield required(field, "must be map if x-kubernetes-list-map-keys is non-empty");
  }
}

function* checkListKeys(keys: readonly string[], items: JsonObject, path: string): Problems {
  const field = `${path}.x-kubernetes-list-map-keys`;
  if (keys.length === 0)
    yield required(field, "must not be empty if x-kubernetes-list-type is map");
  if (keys.length > maxListKeys) {
    yield invalidValue(field, keys.length, `must have at most ${maxListKeys} items`);
    return;
  }
  for (const key of keys) {
    const property = at(items, "properties", key);
    if (property === undefined) {
      yield invalidValue(field, keys, "entries must all be names of item properties");
    } else if (at(property, "default") === undefined && !listAt(items, "required").includes(key)) {
      const detail =
        "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property";
      yield required(`${path}.items.properties[${key}].default`, detail);
    }
  }
}

function* checkDefault(schema: JsonObject, path: string, budget: Budget): Problems {
  const given = schema["default"];
  if (given === undefined) return;
  if (pruneBySchema(given, schema, path).unknown.length > 0) {
    yield invalidValue(path, given, "must not have unknown fields");
  }
  const value = isObject(given) ? withCustomDefaults(given, schema) : given;
  yield* checkKeywords({ value, before: undefined, schema, path }, budget);
}
