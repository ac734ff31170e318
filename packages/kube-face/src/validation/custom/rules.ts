/**
 * Evaluates the CEL rules in `x-kubernetes-validations`. Loading this file loads the CEL library,
 * which takes 0.3 s.
 */

import { type CelInput, isCelError } from "@bufbuild/cel";
import { type InvalidField, maxProblems } from "../../http/api-error.ts";
import { isList, isObject, isSame, type Json, type JsonObject } from "../../values/json.ts";
import { at, listAt, objectAt, textAt } from "../../values/read.ts";
import {
  checkOneOf,
  forbiddenField,
  invalidValue,
  required,
  type Validation,
} from "../problems.ts";
import type { Budget } from "./budget.ts";
import { compileProgram, type Program } from "./cel-program.ts";
import { CelConverter, celNamesOf } from "./cel-values.ts";
import { childrenOf, hasRules, type Node } from "./schema-walk.ts";

interface Rule {
  readonly declaration: JsonObject;
  readonly source: string;
  /** Undefined if the library cannot parse the rule. */
  readonly program: Program | undefined;
  readonly messageProgram: Program | undefined;
}

const compiledRules = new WeakMap<JsonObject, readonly Rule[]>();

function tryCompile(source: string | undefined): Program | undefined {
  try {
    return source === undefined ? undefined : compileProgram(source);
  } catch {
    return undefined;
  }
}

function rulesOf(schema: JsonObject): readonly Rule[] {
  let rules = compiledRules.get(schema);
  if (rules === undefined) {
    rules = listAt(schema, "x-kubernetes-validations")
      .filter(isObject)
      .map((declaration) => {
        const source = textAt(declaration, "rule")?.trim() ?? "";
        const messageProgram = tryCompile(textAt(declaration, "messageExpression"));
        return { declaration, source, program: tryCompile(source), messageProgram };
      });
    compiledRules.set(schema, rules);
  }
  return rules;
}

/**
 * A rule that cannot be evaluated gives a warning, because the library lacks some of Kubernetes'
 * functions.
 */
export function checkRules(root: Node, budget: Budget): Validation {
  const problems: InvalidField[] = [];
  const warnings = new Set<string>();
  const converter = new CelConverter();

  const checkRule = (rule: Rule, node: Node, isUnchanged: boolean): void => {
    const { program } = rule;
    const before = node.before ?? undefined;
    const isTransition = program?.usesOldSelf === true;
    // Only transition rules apply to an unchanged value, so a stored object that breaks a newer
    // rule can still be edited.
    if (!isTransition && isUnchanged) return;
    if (isTransition && before === undefined && rule.declaration["optionalOldSelf"] !== true)
      return;
    const variables: Record<string, CelInput> = {
      self: converter.convert(node.value, node.schema),
    };
    if (isTransition && before !== undefined) {
      variables["oldSelf"] = converter.convert(before, node.schema);
    }
    const result = program?.run(variables, budget);
    if (result === true || budget.isExhausted) return;
    if (result === false) {
      problems.push(problemOf(rule, node, rule.messageProgram?.run(variables, budget)));
      return;
    }
    // Kubernetes refuses an object on which a rule fails, for example by reading an absent field or
    // dividing by zero.
    if (isCelError(result) && program?.isSupported === true) {
      const detail = `${result.message} evaluating rule: ${textAt(rule.declaration, "message") ?? rule.source}`;
      problems.push(invalidValue(node.path || "<nil>", node.schema["type"] ?? "", detail));
      return;
    }
    const reason = isCelError(result) ? result.message : "it uses unsupported syntax";
    warnings.add(`${node.path || "object"}: rule not checked (${reason}): ${rule.source}`);
  };

  const visit = (node: Node, isInUnchanged: boolean): void => {
    if (node.value === null || !hasRules(node.schema)) return;
    const isUnchanged = isInUnchanged || isSame(node.value, node.before);
    for (const rule of rulesOf(node.schema)) {
      if (budget.isExhausted || problems.length + warnings.size >= maxProblems * 2) return;
      checkRule(rule, node, isUnchanged);
    }
    for (const child of childrenOf(node, "brackets")) visit(child, isUnchanged);
  };

  visit(root, false);
  return { problems, warnings: [...warnings] };
}

function problemOf({ declaration, source }: Rule, node: Node, computed: unknown): InvalidField {
  const message =
    typeof computed === "string" && computed.trim() !== ""
      ? computed.trim()
      : (textAt(declaration, "message")?.trim() ?? `failed rule: ${source}`);
  const path =
    `${node.path}${textAt(declaration, "fieldPath") ?? ""}`.replace(/^\./, "") || "<nil>";
  const { reason } = declaration;
  if (reason === "FieldValueForbidden") return forbiddenField(path, message);
  if (reason === "FieldValueRequired") return required(path, message);
  if (reason === "FieldValueDuplicate") return { field: path, reason, message: "Duplicate value" };
  if (!isObject(node.value) && !isList(node.value)) return invalidValue(path, node.value, message);
  return { field: path, reason: "FieldValueInvalid", message: `Invalid value: ${message}` };
}

const reasons = [
  "FieldValueDuplicate",
  "FieldValueForbidden",
  "FieldValueInvalid",
  "FieldValueRequired",
];

/** Checks the rules of one schema when its definition is written. */
export function checkRuleDeclarations(schema: JsonObject, path: string): Validation {
  const problems: InvalidField[] = [];
  const warnings: string[] = [];
  for (const [index, { declaration, source, program }] of rulesOf(schema).entries()) {
    const rulePath = `${path}.x-kubernetes-validations[${index}]`;
    const field = `${rulePath}.rule`;
    problems.push(...checkOneOf(`${rulePath}.reason`, declaration["reason"], reasons));
    if (source === "") {
      problems.push(required(field, "rule is not specified"));
      continue;
    }
    if (program === undefined) {
      warnings.push(`${field} will not be checked, because this server cannot parse it: ${source}`);
      continue;
    }
    const unknown = program.selections.map((names) => undeclaredIn(schema, names)).find(Boolean);
    if (unknown === undefined) continue;
    problems.push(invalidValue(field, source, `compilation failed: undefined field '${unknown}'`));
  }
  return { problems, warnings };
}

/** These fields are implicit on a whole resource. */
const resourceFields = new Set(["apiVersion", "kind", "metadata"]);

/**
 * Follows a chain of selected fields, and returns the first one that the schema does not declare.
 */
function undeclaredIn(schema: Json | undefined, names: readonly string[]): string | undefined {
  const [name, ...rest] = names;
  const isClosed =
    at(schema, "type") === "object" && at(schema, "additionalProperties") === undefined;
  if (name === undefined || !isClosed || resourceFields.has(name)) return undefined;
  const properties = objectAt(schema, "properties");
  const declared = Object.keys(properties).find((key) => celNamesOf(key).includes(name));
  return declared === undefined ? name : undeclaredIn(properties[declared], rest);
}
