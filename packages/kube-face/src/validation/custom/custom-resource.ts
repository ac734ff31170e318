/**
 * Validates a custom resource against its schema: first the OpenAPI keywords, then the CEL rules.
 */

import type { InvalidField } from "../../http/api-error.ts";
import { type JsonObject, pick } from "../../values/json.ts";
import { objectAt } from "../../values/read.ts";
import { forbiddenField, invalidValue, type Validation } from "../problems.ts";
import { Budget, withTimeLimit } from "./budget.ts";
import { checkKeywords } from "./keywords.ts";
import { hasRules, type Node } from "./schema-walk.ts";

/**
 * Rules may assume that types, required fields, enums and sizes are valid, so these problems keep
 * them from running.
 */
const blockingReasons = new Set<InvalidField["reason"]>([
  "FieldValueNotSupported",
  "FieldValueRequired",
  "FieldValueTooLong",
  "FieldValueTooMany",
  "FieldValueTypeInvalid",
]);

const rulesSkipped = invalidValue(
  "<nil>",
  null,
  "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation",
);
const tooExpensive = forbiddenField(
  "<nil>",
  "validation exceeded its cost budget; simplify the schema's rules, or send a smaller object",
);

export async function validateCustomResource(
  schema: JsonObject,
  object: JsonObject,
  before: JsonObject | undefined,
): Promise<Validation> {
  const rules = hasRules(schema) ? await import("./rules.ts") : undefined;
  const root: Node = {
    value: visibleToSchema(object),
    before: before && visibleToSchema(before),
    schema,
    path: "",
  };
  return withTimeLimit(() => {
    const budget = new Budget();
    const problems = [...checkKeywords(root, budget)];
    const isBlocked = problems.some(({ reason }) => blockingReasons.has(reason));
    const result = isBlocked ? undefined : rules?.checkRules(root, budget);
    if (budget.isExhausted) return { problems: [tooExpensive], warnings: [] };
    if (isBlocked && rules !== undefined) problems.push(rulesSkipped);
    return {
      problems: [...problems, ...(result?.problems ?? [])],
      warnings: result?.warnings ?? [],
    };
  });
}

/** A schema can constrain only the name in `metadata`. */
function visibleToSchema(object: JsonObject): JsonObject {
  return { ...object, metadata: pick(objectAt(object, "metadata"), "name", "generateName") };
}
