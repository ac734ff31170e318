/**
 * Validates a custom resource against its schema: first the OpenAPI keywords, then the CEL rules.
 */

import type { InvalidField } from "../../http/api-error.ts";
import { isBeingDeleted } from "../../resources/finalizers.ts";
import { isSame, type JsonObject, pick } from "../../values/json.ts";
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
  skipsUnsupportedRules: boolean,
): Promise<Validation> {
  const rules = hasRules(schema) ? await import("./rules.ts") : undefined;
  const root: Node = {
    value: visibleToSchema(object),
    before: before && visibleToSchema(before),
    schema,
    path: "",
  };
  // A stored object must be able to lose its finalizers, even if it breaks a transition rule.
  if (isBeingDeleted(before) && isSame(root.value, root.before)) {
    return { problems: [], warnings: [] };
  }
  return withTimeLimit(() => {
    const budget = new Budget();
    const problems = [...checkKeywords(root, budget)];
    const isBlocked = problems.some(({ reason }) => blockingReasons.has(reason));
    if (rules !== undefined) {
      problems.push(
        ...(isBlocked ? [rulesSkipped] : rules.checkRules(root, budget, skipsUnsupportedRules)),
      );
    }
    return { problems: budget.isExhausted ? [tooExpensive] : problems, warnings: [] };
  });
}

/** A schema can constrain only the name in `metadata`. */
function visibleToSchema(object: JsonObject): JsonObject {
  return { ...object, metadata: pick(objectAt(object, "metadata"), "name", "generateName") };
}
