/** Checks a value against the OpenAPI keywords of its schema, with kube-apiserver's messages. */

import { type InvalidField, maxProblems } from "../../http/api-error.ts";
import { listIdentityOf } from "../../ownership/shape.ts";
import { fieldPath } from "../../schema/custom-schema.ts";
import {
  canonicalJson,
  isList,
  isObject,
  isSame,
  type Json,
  type JsonObject,
  jsonTypeOf,
  pick,
  plainText,
} from "../../values/json.ts";
import { at, listAt, textAt } from "../../values/read.ts";
import { checkLabels } from "../names.ts";
import {
  duplicate,
  invalidValue,
  required,
  tooLong,
  unsupported,
  type Problems,
} from "../problems.ts";
import type { Budget } from "./budget.ts";
import { hasFormat } from "./formats.ts";
import { compilePattern } from "./patterns.ts";
import { childrenOf, type Node } from "./schema-walk.ts";

export function checkKeywords(root: Node, budget: Budget): readonly InvalidField[] {
  const problems: InvalidField[] = [];
  for (const problem of checkNode(root, budget)) {
    problems.push(problem);
    if (problems.length === maxProblems) break;
  }
  return problems;
}

/**
 * A value that an update leaves unchanged is accepted, even if the schema has become stricter since
 * it was stored.
 */
function* checkNode(node: Node, budget: Budget): Problems {
  const { value, before, schema } = node;
  budget.spend(costOf(value));
  if (budget.isExhausted || isSame(value, before)) return;
  if (value === null && schema["nullable"] === true) {
    yield* checkEnum(node, budget);
    return;
  }
  const wrongType = checkType(node);
  if (wrongType !== undefined) {
    yield wrongType;
    return;
  }
  yield* checkAlternatives(node, budget);
  if (typeof value === "string") yield* checkString(node, value);
  if (jsonTypeOf(value) === "number") yield* checkNumber(node, Number(plainText(value)));
  yield* checkEnum(node, budget);
  for (const child of childrenOf(node, "dots")) yield* checkNode(child, budget);
  if (isList(value)) yield* checkList(node, value);
  if (isObject(value)) yield* checkObject(node, value, budget);
}

function costOf(value: Json): number {
  if (typeof value === "string") return 1 + value.length / 10;
  return isObject(value) || isList(value) ? 1 + Object.keys(value).length : 1;
}

function typeProblem(path: string, value: string, expected: string): InvalidField {
  const detail = `${path} in body must be of type ${expected}: ${JSON.stringify(value)}`;
  return { ...invalidValue(path, value, detail), reason: "FieldValueTypeInvalid" };
}

function checkType({ value, schema, path }: Node): InvalidField | undefined {
  const declared = textAt(schema, "type");
  const isIntOrString = schema["x-kubernetes-int-or-string"] === true;
  if (declared === undefined && !isIntOrString) return undefined;
  const allowed = isIntOrString ? ["integer", "string"] : [declared];
  const jsonType = jsonTypeOf(value);
  const number = jsonType === "number" ? Number(plainText(value)) : Number.NaN;
  const isInteger = Number.isInteger(number) && Math.abs(number) <= 2 ** 63;
  const actual = isInteger ? "integer" : jsonType;
  if (allowed.includes(actual) || allowed.includes(jsonType)) return undefined;
  return typeProblem(path, actual, allowed.join(","));
}

function limitOf(schema: JsonObject, keyword: string): number | undefined {
  const limit = schema[keyword];
  const isNumber = limit !== undefined && jsonTypeOf(limit) === "number";
  return isNumber ? Number(plainText(limit)) : undefined;
}

function* checkString({ schema, path }: Node, text: string): Problems {
  const length = [...text].length;
  const maxLength = limitOf(schema, "maxLength") ?? Number.POSITIVE_INFINITY;
  const minLength = limitOf(schema, "minLength") ?? 0;
  const pattern = textAt(schema, "pattern");
  if (length > maxLength) {
    yield tooLong(path, maxLength);
  } else if (length < minLength) {
    yield invalidValue(path, text, `${path} in body should be at least ${minLength} chars long`);
  } else if (pattern !== undefined && compilePattern(pattern)?.test(text) === false) {
    yield invalidValue(path, text, `${path} in body should match '${pattern}'`);
  }
  const format = textAt(schema, "format");
  if (format !== undefined && !hasFormat(text, format)) yield typeProblem(path, text, format);
}

function* checkNumber({ value, schema, path }: Node, number: number): Problems {
  const problem = (detail: string): InvalidField =>
    invalidValue(path, value, `${path} in body should be ${detail}`);
  const factor = limitOf(schema, "multipleOf");
  if (factor !== undefined && factor > 0) {
    const quotient = number / factor;
    // 0.3 / 0.1 is not exactly 3 in floating point.
    if (Math.abs(quotient - Math.round(quotient)) > 1e-9) yield problem(`a multiple of ${factor}`);
  }
  const minimum = limitOf(schema, "minimum") ?? Number.NEGATIVE_INFINITY;
  if (schema["exclusiveMinimum"] === true) {
    if (number <= minimum) yield problem(`greater than ${minimum}`);
  } else if (number < minimum) {
    yield problem(`greater than or equal to ${minimum}`);
  }
  const maximum = limitOf(schema, "maximum") ?? Number.POSITIVE_INFINITY;
  if (schema["exclusiveMaximum"] === true) {
    if (number >= maximum) yield problem(`less than ${maximum}`);
  } else if (number > maximum) {
    yield problem(`less than or equal to ${maximum}`);
  }
}

function* checkEnum({ value, schema, path }: Node, budget: Budget): Problems {
  const allowed = listAt(schema, "enum");
  budget.spend(allowed.length);
  if (allowed.length === 0 || allowed.some((one) => isSame(one, value))) return;
  yield unsupported(path, value, allowed.map(plainText));
}

function* checkCount(node: Node, count: number, keyword: "Items" | "Properties"): Problems {
  const { schema, path } = node;
  const most = limitOf(schema, `max${keyword}`) ?? Number.POSITIVE_INFINITY;
  const least = limitOf(schema, `min${keyword}`) ?? 0;
  if (count > most) {
    const message = `Too many: ${count}: must have at most ${most} item${most === 1 ? "" : "s"}`;
    yield { field: path, reason: "FieldValueTooMany", message };
  }
  if (count < least) {
    const detail = `${path} in body should have at least ${least} ${keyword.toLowerCase()}`;
    yield invalidValue(path, count, detail);
  }
}

function* checkList(node: Node, items: readonly Json[]): Problems {
  const { schema, path } = node;
  yield* checkCount(node, items.length, "Items");
  const identify = schema["uniqueItems"] === true ? canonicalJson : listIdentityOf(schema);
  if (identify === undefined) return;
  const keys = listAt(schema, "x-kubernetes-list-map-keys").map(plainText);
  const seen = new Set<string>();
  for (const [index, item] of items.entries()) {
    const id = identify(item);
    const shown = keys.length > 0 && isObject(item) ? pick(item, ...keys.toSorted()) : item;
    if (seen.has(id)) yield duplicate(`${path}[${index}]`, shown);
    seen.add(id);
  }
}

function* checkObject(node: Node, object: JsonObject, budget: Budget): Problems {
  const { schema, path } = node;
  yield* checkCount(node, Object.keys(object).length, "Properties");
  const names = listAt(schema, "required").map(plainText);
  if (schema["x-kubernetes-embedded-resource"] === true) {
    names.push("apiVersion", "kind");
    yield* checkLabels(at(object, "metadata", "labels"), fieldPath(path, "metadata.labels"));
  }
  budget.spend(names.length);
  for (const name of new Set(names)) {
    if (at(object, name) === undefined) yield required(fieldPath(path, name));
  }
}

/** `allOf`, `anyOf`, `oneOf` and `not`. */
function* checkAlternatives(node: Node, budget: Budget): Problems {
  const { schema, path } = node;
  const problemsWith = (alternative: Json): readonly InvalidField[] =>
    isObject(alternative)
      ? checkKeywords({ ...node, before: undefined, schema: alternative }, budget)
      : [];
  const failure = (detail: string): InvalidField =>
    invalidValue("<nil>", "", `"${path}" must ${detail}`);

  const anyOf = listAt(schema, "anyOf").map(problemsWith);
  if (anyOf.length > 0 && anyOf.every((problems) => problems.length > 0)) {
    yield failure("validate at least one schema (anyOf)");
    yield* anyOf[0] ?? [];
  }
  const oneOf = listAt(schema, "oneOf").map(problemsWith);
  const valid = oneOf.filter((problems) => problems.length === 0).length;
  if (oneOf.length > 0 && valid !== 1) {
    const found = valid === 0 ? "none valid" : `${valid} valid alternatives`;
    yield failure(`validate one and only one schema (oneOf). Found ${found}`);
    if (valid === 0) yield* oneOf[0] ?? [];
  }
  const allOf = listAt(schema, "allOf").flatMap(problemsWith);
  if (allOf.length > 0) {
    yield* allOf;
    yield failure("validate all the schemas (allOf)");
  }
  const { not } = schema;
  if (isObject(not) && problemsWith(not).length === 0)
    yield failure("not validate the schema (not)");
}
