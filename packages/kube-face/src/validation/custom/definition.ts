/**
 * Validates a CustomResourceDefinition: its names, its versions, and the structure of its schemas.
 */

import type { InvalidField } from "../../http/api-error.ts";
import { isEstablished } from "../../kinds/established.ts";
import { unsupportedStep } from "../../tables/json-path.ts";
import { isSame, type Json, type JsonObject, plainText } from "../../values/json.ts";
import { at, listAt, textAt } from "../../values/read.ts";
import {
  checkImmutable,
  checkUnique,
  invalidValue,
  type Problems,
  required,
  type Validation,
} from "../problems.ts";
import { Budget, withTimeLimit } from "./budget.ts";
import { schemasIn } from "./schema-walk.ts";
import { checkStructure } from "./structure.ts";

export async function validateDefinition(
  definition: JsonObject,
  before: JsonObject | undefined,
  skipsUnsupportedRules: boolean,
): Promise<Validation> {
  const problems = [...checkName(definition), ...checkIdentity(definition, before)];
  // A definition that was stored under weaker checks can still be edited in other fields.
  const versions = listAt(definition, "spec", "versions");
  if (before !== undefined && isSame(versions, at(before, "spec", "versions"))) {
    return { problems, warnings: [] };
  }
  problems.push(
    ...checkStorageVersion(versions),
    ...checkStoredVersions(definition, before),
    ...checkUnique(versions, "spec.versions", "name"),
  );
  const schemas = versions.flatMap((version, index) => {
    const path = `spec.versions[${index}].schema.openAPIV3Schema`;
    const root = at(version, "schema", "openAPIV3Schema");
    if (root === undefined) problems.push(required(path));
    return [...schemasIn(root, path)];
  });
  const withRules = schemas.filter(({ schema }) => "x-kubernetes-validations" in schema);
  const rules = withRules.length > 0 ? await import("./rules.ts") : undefined;
  // A rule that is already stored does not keep the rest of the schema from being changed.
  const storedRules = rulesIn(before);
  const mayBeUnsupported = (source: string): boolean =>
    skipsUnsupportedRules || storedRules.has(source);
  return withTimeLimit(() => {
    const budget = new Budget();
    const ruleProblems = withRules.flatMap(
      ({ schema, path }) => rules?.checkRuleDeclarations(schema, path, mayBeUnsupported) ?? [],
    );
    return {
      problems: [
        ...problems,
        ...schemas.flatMap(({ schema, path }) => [...checkStructure(schema, path, budget)]),
        ...ruleProblems,
      ],
      warnings: columnWarnings(versions),
    };
  });
}

function rulesIn(definition: JsonObject | undefined): ReadonlySet<string | undefined> {
  const declarations = listAt(definition, "spec", "versions")
    .flatMap((version) => [...schemasIn(at(version, "schema", "openAPIV3Schema"), "")])
    .flatMap(({ schema }) => listAt(schema, "x-kubernetes-validations"));
  return new Set(declarations.map((declaration) => textAt(declaration, "rule")?.trim()));
}

function checkName(definition: JsonObject): readonly InvalidField[] {
  const name = textAt(definition, "metadata", "name") ?? "";
  const plural = textAt(definition, "spec", "names", "plural");
  if (name === `${plural}.${textAt(definition, "spec", "group")}`) return [];
  return [invalidValue("metadata.name", name, 'must be spec.names.plural+"."+spec.group')];
}

/** The store finds objects by their kind and scope, so a change of either would hide them. */
function checkIdentity(
  definition: JsonObject,
  before: JsonObject | undefined,
): readonly InvalidField[] {
  if (before === undefined || !isEstablished(before)) return [];
  // Earlier releases accepted a new kind. Going back to the first one shows its objects again.
  const isFirstKind =
    at(definition, "spec", "names", "kind") === at(before, "status", "acceptedNames", "kind");
  const paths = ["spec.scope", "spec.group", "spec.names.plural"];
  if (!isFirstKind) paths.push("spec.names.kind");
  return paths.flatMap((path) => checkImmutable(definition, before, path));
}

function* checkStoredVersions(definition: JsonObject, before: JsonObject | undefined): Problems {
  const isMissing = (one: JsonObject | undefined, name: Json): boolean =>
    listAt(one, "status", "storedVersions").includes(name) &&
    !listAt(one, "spec", "versions").some((version) => at(version, "name") === name);
  const stored = listAt(definition, "status", "storedVersions");
  for (const [index, name] of stored.entries()) {
    // Earlier releases let a stored version be removed.
    if (!isMissing(definition, name) || isMissing(before, name)) continue;
    const detail = `missing from spec.versions; ${plainText(name)} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${plainText(name)} and removes ${plainText(name)} from status.storedVersions`;
    yield invalidValue(`status.storedVersions[${index}]`, name, detail);
  }
}

function columnWarnings(versions: readonly Json[]): readonly string[] {
  const columns = versions.flatMap((version) => listAt(version, "additionalPrinterColumns"));
  return columns.flatMap((column) => {
    const step = unsupportedStep(textAt(column, "jsonPath") ?? "");
    if (step === undefined) return [];
    return `the column ${textAt(column, "name")} will show <unsupported>: this server cannot evaluate ${step} in its JSONPath`;
  });
}

function checkStorageVersion(versions: readonly Json[]): readonly InvalidField[] {
  if (versions.filter((version) => at(version, "storage") === true).length === 1) return [];
  const names = versions.map((version) => at(version, "name") ?? null);
  const detail = "must have exactly one version marked as storage version";
  return [invalidValue("spec.versions", names, detail)];
}
