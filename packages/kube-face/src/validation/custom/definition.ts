/** Validates a CustomResourceDefinition: its names, its versions, and the structure of its schemas. */

import type { InvalidField } from "../../http/api-error.ts";
import { isSame, type Json, type JsonObject } from "../../values/json.ts";
import { at, listAt, textAt } from "../../values/read.ts";
import { checkImmutable, invalidValue, required, type Validation } from "../problems.ts";
import { Budget, withTimeLimit } from "./budget.ts";
import { schemasIn } from "./schema-walk.ts";
import { checkStructure } from "./structure.ts";

export async function validateDefinition(
  definition: JsonObject,
  before: JsonObject | undefined,
): Promise<Validation> {
  const problems = [...checkName(definition), ...checkImmutable(definition, before, "spec.scope")];
  const warnings: string[] = [];
  // A definition that was stored under weaker checks can still be edited in other fields.
  const versions = listAt(definition, "spec", "versions");
  if (before !== undefined && isSame(versions, at(before, "spec", "versions"))) {
    return { problems, warnings };
  }
  problems.push(...checkStorageVersion(versions));
  const schemas = versions.flatMap((version, index) => {
    const path = `spec.versions[${index}].schema.openAPIV3Schema`;
    const root = at(version, "schema", "openAPIV3Schema");
    if (root === undefined) problems.push(required(path));
    return [...schemasIn(root, path)];
  });
  const withRules = schemas.filter(({ schema }) => "x-kubernetes-validations" in schema);
  const rules = withRules.length > 0 ? await import("./rules.ts") : undefined;
  return withTimeLimit(() => {
    const budget = new Budget();
    const results = withRules.flatMap(
      ({ schema, path }) => rules?.checkRuleDeclarations(schema, path) ?? [],
    );
    return {
      problems: [
        ...problems,
        ...schemas.flatMap(({ schema, path }) => [...checkStructure(schema, path, budget)]),
        ...results.flatMap((result) => result.problems),
      ],
      warnings: results.flatMap((result) => result.warnings),
    };
  });
}

function checkName(definition: JsonObject): readonly InvalidField[] {
  const name = textAt(definition, "metadata", "name") ?? "";
  const plural = textAt(definition, "spec", "names", "plural");
  if (name === `${plural}.${textAt(definition, "spec", "group")}`) return [];
  return [invalidValue("metadata.name", name, 'must be spec.names.plural+"."+spec.group')];
}

function checkStorageVersion(versions: readonly Json[]): readonly InvalidField[] {
  if (versions.filter((version) => at(version, "storage") === true).length === 1) return [];
  const names = versions.map((version) => at(version, "name") ?? null);
  const detail = "must have exactly one version marked as storage version";
  return [invalidValue("spec.versions", names, detail)];
}
