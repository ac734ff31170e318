/** Compiles CEL expressions with the functions that Kubernetes offers to the rules of a CRD. */

import {
  celEnv,
  celFunc,
  type CelInput,
  type CelResult,
  CelScalar,
  mapType,
  plan,
} from "@bufbuild/cel";
import { strings } from "@bufbuild/cel/ext";
import type { Budget } from "./budget.ts";
import { addressFunctions, addressTypes } from "./cel-addresses.ts";
import { collectionFunctions } from "./cel-collections.ts";
import { conversionFunctions } from "./cel-conversions.ts";
import { addCharges, chargeFunction, chargeTo } from "./cel-cost.ts";
import { formatFunctions } from "./cel-formats.ts";
import { listFunctions } from "./cel-lists.ts";
import { expandMacros } from "./cel-macros.ts";
import { opaqueFunctions } from "./cel-opaque.ts";
import { optionalFunctions, optionalType } from "./cel-optional.ts";
import { quantityFunctions } from "./cel-quantity.ts";
import { compileRegex, regexFunctions } from "./cel-regex.ts";
import { semverFunctions } from "./cel-semver.ts";
import { stringFunctions } from "./cel-strings.ts";
import { optionalMark, parseExpression } from "./cel-syntax.ts";
import { timeFunctions } from "./cel-time.ts";
import { type Expr, identifierOf, nodesIn } from "./cel-tree.ts";
import { urlFunctions } from "./cel-urls.ts";

export interface Program {
  /** Whether the expression reads `oldSelf`, which makes it a transition rule. */
  readonly usesOldSelf: boolean;
  /** Each chain of fields that the expression selects from `self` or `oldSelf`. */
  readonly selections: readonly (readonly string[])[];
  /** A function or variable that the expression uses, and that does not exist. */
  readonly undeclared: string | undefined;
  readonly run: (variables: Record<string, CelInput>, budget: Budget) => CelResult;
}

const { BOOL, DYN, STRING } = CelScalar;

const environment = celEnv({
  funcs: [
    ...strings,
    ...addressFunctions,
    ...collectionFunctions,
    ...conversionFunctions,
    ...formatFunctions,
    ...listFunctions,
    ...opaqueFunctions,
    ...optionalFunctions,
    ...quantityFunctions,
    ...regexFunctions,
    ...semverFunctions,
    ...stringFunctions,
    ...timeFunctions,
    ...urlFunctions,
    chargeFunction,
    // The library takes a key whose value is null for absent.
    celFunc("@in", [STRING, mapType(DYN, DYN)], BOOL, (key, map) => map.get(key) !== undefined),
  ],
  re2: { compile: compileRegex },
});

/** The names of the types that the library lacks. */
const constants: Readonly<Record<string, CelInput>> = {
  net: addressTypes,
  optional_type: optionalType,
};

const globalNames = [
  ...Object.keys(constants),
  "self",
  "oldSelf",
  "bool",
  "bytes",
  "double",
  "google",
  "int",
  "list",
  "map",
  "null_type",
  "string",
  "type",
  "uint",
];

/** @throws Error If the expression cannot be parsed. */
export function compileProgram(source: string): Program {
  const expr = parseExpression(source);
  expandMacros(expr);
  for (const node of nodesIn(expr)) resolveNamespace(node);
  const nodes = [...nodesIn(expr)];
  const usesOldSelf = nodes.some((node) => identifierOf(node) === "oldSelf");
  const selections = nodes.map(selectionOf).filter((names) => names !== undefined);
  const undeclared = nodes.map(missingFunctionOf).find(Boolean) ?? missingVariableOf(nodes);
  addCharges(nodes);
  const evaluate = plan(environment, expr);
  return {
    usesOldSelf,
    selections,
    undeclared,
    run(variables, budget) {
      budget.spend(nodes.length);
      chargeTo(budget);
      return evaluate({ ...constants, ...variables });
    },
  };
}

/** `sets.contains(a, b)` is parsed as a method of `sets`, but is a function with a longer name. */
function resolveNamespace({ exprKind }: Expr): void {
  if (exprKind.case !== "callExpr") return;
  const call = exprKind.value;
  const fullName = `${identifierOf(call.target)}.${call.function}`;
  if (environment.funcs.find(fullName) === undefined) return;
  call.function = fullName;
  delete call.target;
}

function selectionOf(expr: Expr | undefined): readonly string[] | undefined {
  if (expr?.exprKind.case === "callExpr" && expr.exprKind.value.function === optionalMark) {
    return selectionOf(expr.exprKind.value.target);
  }
  if (expr?.exprKind.case !== "selectExpr") {
    return ["self", "oldSelf"].includes(identifierOf(expr) ?? "") ? [] : undefined;
  }
  return selectionOf(expr.exprKind.value.operand)?.concat(expr.exprKind.value.field);
}

function missingFunctionOf({ exprKind }: Expr): string | undefined {
  if (exprKind.case !== "callExpr") return undefined;
  const { function: name, target, args } = exprKind.value;
  const isOperator = !/^\w[\w.]*$/.test(name);
  const exists = [...(environment.funcs.find(name) ?? [])].some(
    (one) =>
      (one.target === undefined) === (target === undefined) && one.arguments.length === args.length,
  );
  return isOperator || exists ? undefined : name;
}

function missingVariableOf(nodes: readonly Expr[]): string | undefined {
  const loopVariables = nodes.flatMap(({ exprKind }) =>
    exprKind.case === "comprehensionExpr" ? [exprKind.value.iterVar, exprKind.value.accuVar] : [],
  );
  const declared = new Set([...globalNames, ...loopVariables]);
  return nodes.map(identifierOf).find((name) => name !== undefined && !declared.has(name));
}
