/**
 * Evaluates the CEL rules in `x-kubernetes-validations`. Loading this file loads the CEL library,
 * which takes 0.3 s.
 */

import { type CelInput, isCelError } from "@bufbuild/cel";
import { type InvalidField, maxProblems } from "../../http/api-error.ts";
import { isList, isObject, isSame, type Json, type JsonObject } from "../../values/json.ts";
import { at, listAt, objectAt, textAt } from "../../values/read.ts";
import { checkOneOf, forbiddenField, invalidValue, required } from "../problems.ts";
import type { Budget } from "./budget.ts";
import { optionalOf } from "./cel-optional.ts";
import { compileProgram, type Program } from "./cel-program.ts";
import { CelConverter, celNamesOf } from "./cel-values.ts";
import { childrenOf, hasRules, type Node } from "./schema-walk.ts";

interface Rule {
  readonly declaration: JsonObject;
  readonly source: string;
  /** Undefined if the rule cannot be parsed. */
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

/** Says why the rule cannot run, and what to do. Undefined if it can run. */
function compileErrorOf({ program }: Rule): string | undefined {
  if (program !== undefined && program.undeclared === undefined) return undefined;
  const reason =
    program === undefined ? "syntax error" : `undeclared reference to '${program.undeclared}'`;
  return `${reason}; correct the rule, or skip such rules with --skip-unsupported-rules (in code: skipUnsupportedRules)`;
}

/** @param skipsUnsupported Whether a rule that cannot run is skipped instead of being a problem. */
export function checkRules(
  root: Node,
  budget: Budget,
  skipsUnsupported: boolean,
): readonly InvalidField[] {
  const problems: InvalidField[] = [];
  const converter = new CelConverter();

  const checkRule = (rule: Rule, node: Node, isUnchanged: boolean): void => {
    const { program, declaration } = rule;
    const before = node.before ?? undefined;
    const isTransition = program?.usesOldSelf === true;
    const isOldOptional = declaration["optionalOldSelf"] === true;
    // Only transition rules apply to an unchanged value, so a stored object that breaks a newer
    // rule can still be edited.
    if (!isTransition && isUnchanged) return;
    if (isTransition && before === undefined && !isOldOptional) return;
    const refuse = (detail: string): void => {
      problems.push(invalidValue(node.path || "<nil>", node.schema["type"] ?? "", detail));
    };
    const compileError = compileErrorOf(rule);
    if (program === undefined || compileError !== undefined) {
      if (skipsUnsupported || isUnchanged) return;
      refuse(`rule compile error in ${rule.source}: ${compileError}`);
      return;
    }
    const self = converter.convert(node.value, node.schema);
    const oldSelf =
      isTransition && before !== undefined ? converter.convert(before, node.schema) : undefined;
    const variables: Record<string, CelInput> = { self, ...(oldSelf !== undefined && { oldSelf }) };
    const result = program.run(
      isOldOptional ? { self, oldSelf: optionalOf(oldSelf) } : variables,
      budget,
    );
    if (result === true || budget.isExhausted) return;
    // Kubernetes refuses an object on which a rule fails, for example by reading an absent field or
    // dividing by zero.
    if (isCelError(result)) {
      refuse(`${result.message} evaluating rule: ${textAt(declaration, "message") ?? rule.source}`);
      return;
    }
    // As in Kubernetes, `oldSelf` is never optional in a message.
    problems.push(problemOf(rule, node, rule.messageProgram?.run(variables, budget)));
  };

  const visit = (node: Node, isInUnchanged: boolean): void => {
    if (node.value === null || !hasRules(node.schema)) return;
    const isUnchanged = isInUnchanged || isSame(node.value, node.before);
    for (const rule of rulesOf(node.schema)) {
      if (budget.isExhausted || problems.length >= maxProblems * 2) return;
      checkRule(rule, node, isUnchanged);
    }
    for (const child of childrenOf(node, "brackets")) visit(child, isUnchanged);
  };

  visit(root, false);
  return problems;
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

/**
 * Checks the rules of one schema when its definition is written.
 *
 * @param mayBeUnsupported Whether a rule is accepted although it cannot run.
 */
export function checkRuleDeclarations(
  schema: JsonObject,
  path: string,
  mayBeUnsupported: (source: string) => boolean,
): readonly InvalidField[] {
  const problems: InvalidField[] = [];
  for (const [index, rule] of rulesOf(schema).entries()) {
    const { declaration, source, program } = rule;
    const rulePath = `${path}.x-kubernetes-validations[${index}]`;
    const field = `${rulePath}.rule`;
    problems.push(...checkOneOf(`${rulePath}.reason`, declaration["reason"], reasons));
    if (source === "") {
      problems.push(required(field, "rule is not specified"));
      continue;
    }
    const compileError = compileErrorOf(rule);
    if (program === undefined || compileError !== undefined) {
      if (mayBeUnsupported(source)) continue;
      problems.push(invalidValue(field, source, `compilation failed: ${compileError}`));
      continue;
    }
    const unknown = program.selections.map((names) => undeclaredIn(schema, names)).find(Boolean);
    if (unknown === undefined) continue;
    problems.push(invalidValue(field, source, `compilation failed: undefined field '${unknown}'`));
  }
  return problems;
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
