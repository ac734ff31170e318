/** Validates a structured label selector, and matches it against labels. */

import type { InvalidField } from "../http/api-error.ts";
import { type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkLabels, checkQualifiedName } from "./names.ts";
import { forbiddenField, invalidValue, required } from "./problems.ts";

export function checkLabelSelector(
  selector: Json | undefined,
  path: string,
): readonly InvalidField[] {
  return [
    ...checkLabels(at(selector, "matchLabels"), `${path}.matchLabels`),
    ...listAt(selector, "matchExpressions").flatMap((expression, index) => [
      ...checkExpression(expression, `${path}.matchExpressions[${index}]`),
    ]),
  ];
}

function* checkExpression(expression: Json, path: string): Generator<InvalidField> {
  const operator = textAt(expression, "operator") ?? "";
  const hasValues = listAt(expression, "values").length > 0;
  if (operator === "In" || operator === "NotIn") {
    const detail = "must be specified when `operator` is 'In' or 'NotIn'";
    if (!hasValues) yield required(`${path}.values`, detail);
  } else if (operator === "Exists" || operator === "DoesNotExist") {
    const detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
    if (hasValues) yield forbiddenField(`${path}.values`, detail);
  } else {
    yield invalidValue(`${path}.operator`, operator, "not a valid selector operator");
  }
  yield* checkQualifiedName(`${path}.key`, textAt(expression, "key") ?? "");
}

/** @param selector A valid selector. */
export function selects(selector: Json | undefined, labels: JsonObject): boolean {
  const wanted = Object.entries(objectAt(selector, "matchLabels"));
  return (
    wanted.every(([key, value]) => at(labels, key) === value) &&
    listAt(selector, "matchExpressions").every((expression) => holds(expression, labels))
  );
}

function holds(expression: Json, labels: JsonObject): boolean {
  const value = at(labels, plainText(at(expression, "key")));
  const operator = at(expression, "operator");
  if (operator === "Exists") return value !== undefined;
  if (operator === "DoesNotExist") return value === undefined;
  const isListed = value !== undefined && listAt(expression, "values").includes(value);
  return operator === "In" ? isListed : !isListed;
}
