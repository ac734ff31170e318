/** Compiles CEL expressions so that evaluating them is charged to a budget. */

import {
  celEnv,
  celFunc,
  type CelInput,
  type CelResult,
  CelScalar,
  type CelUint,
  celUint,
  isCelList,
  isCelMap,
  mapType,
  parse,
  plan,
} from "@bufbuild/cel";
import { strings } from "@bufbuild/cel/ext";
import { Budget } from "./budget.ts";
import { appendFunction, listFunctions } from "./cel-lists.ts";
import { networkFunctions } from "./cel-network.ts";
import { stringFunctions } from "./cel-strings.ts";
import { timeFunctions } from "./cel-time.ts";
import { compilePattern } from "./patterns.ts";

type Expr = ReturnType<typeof parse>["expr"];

export interface Program {
  /** Whether the expression reads `oldSelf`, which makes it a transition rule. */
  readonly usesOldSelf: boolean;
  /** Each chain of fields that the expression selects from `self` or `oldSelf`. */
  readonly selections: readonly (readonly string[])[];
  /**
   * Whether the library has every function that the expression calls. If so, Kubernetes would meet
   * the same errors.
   */
  readonly isSupported: boolean;
  readonly run: (variables: Record<string, CelInput>, budget: Budget) => CelResult;
}

const { BOOL, DOUBLE, DYN, INT, STRING, UINT } = CelScalar;

/** The budget of the evaluation in progress. Evaluation is synchronous, so there is only one. */
let activeBudget = new Budget();

/** Not a valid identifier, so a rule cannot call it. */
const chargeFunction = "@charge";

const environment = celEnv({
  funcs: [
    ...strings,
    ...listFunctions,
    ...networkFunctions,
    ...stringFunctions,
    ...timeFunctions,
    // The library takes a key whose value is null for absent.
    celFunc("@in", [STRING, mapType(DYN, DYN)], BOOL, (key, map) => map.get(key) !== undefined),
    celFunc("matches", [STRING, STRING], BOOL, (text, pattern) => compile(pattern).test(text)),
    // The library's conversions accept whatever JavaScript does, such as an empty string.
    celFunc("int", [STRING], INT, toInt),
    celFunc("double", [STRING], DOUBLE, toDouble),
    celFunc("uint", [STRING], UINT, toUint),
    // Returns its first argument, and charges that value's size times the second.
    celFunc(chargeFunction, [DYN, INT], DYN, (value, factor) => {
      const isCollection = isCelList(value) || isCelMap(value);
      const size = typeof value === "string" ? value.length / 10 : isCollection ? value.size : 0;
      activeBudget.spend(size * Number(factor));
      if (activeBudget.isExhausted) throw new Error("the cost limit was exceeded");
      return value;
    }),
  ],
  re2: { compile },
});

function compile(pattern: string): { test(text: string): boolean } {
  const compiled = compilePattern(pattern);
  if (compiled === undefined) throw new Error("invalid regular expression");
  return compiled;
}

function toInt(text: string): bigint {
  const number = /^[+-]?\d{1,99}$/.test(text) ? BigInt(text) : undefined;
  if (number !== undefined && BigInt.asIntN(64, number) === number) return number;
  throw new Error("type conversion error from 'string' to 'int'");
}

function toUint(text: string): CelUint {
  const number = /^\d{1,99}$/.test(text) ? BigInt(text) : undefined;
  if (number !== undefined && BigInt.asUintN(64, number) === number) return celUint(number);
  throw new Error("type conversion error from 'string' to 'uint'");
}

function toDouble(text: string): number {
  if (/^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$|^nan$/i.test(text)) return Number(text);
  if (/^[+-]?inf(?:inity)?$/i.test(text)) return text.startsWith("-") ? -Infinity : Infinity;
  throw new Error("type conversion error from 'string' to 'double'");
}

/** Functions and operators whose time or result grows with their arguments. */
const linearFunctions = new Set([
  "@in",
  "_+_",
  "_==_",
  "_!=_",
  "charAt",
  "contains",
  "format",
  "indexOf",
  "isURL",
  "join",
  "lastIndexOf",
  "lowerAscii",
  "matches",
  "replace",
  "split",
  "substring",
  "upperAscii",
  "url",
]);

/** @throws Error If the expression cannot be parsed. */
export function compileProgram(source: string): Program {
  const { expr } = parse(source);
  const nodes = [...nodesIn(expr)];
  const usesOldSelf = nodes.some((node) => identifierOf(node) === "oldSelf");
  const selections = nodes.map(selectionOf).filter((names) => names !== undefined);
  const isSupported = nodes.every(isImplemented);
  addCharges(nodes);
  const evaluate = plan(environment, expr);
  return {
    usesOldSelf,
    selections,
    isSupported,
    run(variables, budget) {
      budget.spend(nodes.length);
      activeBudget = budget;
      return evaluate(variables);
    },
  };
}

function selectionOf(expr: Expr | undefined): readonly string[] | undefined {
  if (expr?.exprKind.case !== "selectExpr") {
    return ["self", "oldSelf"].includes(identifierOf(expr) ?? "") ? [] : undefined;
  }
  return selectionOf(expr.exprKind.value.operand)?.concat(expr.exprKind.value.field);
}

function isImplemented({ exprKind }: Expr): boolean {
  if (exprKind.case !== "callExpr") return true;
  const { function: name, target, args } = exprKind.value;
  const isOperator = !/^[a-z]/i.test(name);
  const has = (fullName: string, isMethod: boolean): boolean =>
    [...(environment.funcs.find(fullName) ?? [])].some(
      (one) => (one.target !== undefined) === isMethod && one.arguments.length === args.length,
    );
  // The target can also be a namespace, as in `strings.quote(self)`.
  return (
    isOperator || has(name, target !== undefined) || has(`${identifierOf(target)}.${name}`, false)
  );
}

function identifierOf(expr: Expr | undefined): string | undefined {
  return expr?.exprKind.case === "identExpr" ? expr.exprKind.value.name : undefined;
}

function* nodesIn(expr: Expr | undefined): Generator<Expr> {
  if (expr === undefined) return;
  yield expr;
  for (const child of operandsOf(expr)) yield* nodesIn(child);
}

function operandsOf({ exprKind }: Expr): readonly (Expr | undefined)[] {
  if (exprKind.case === "selectExpr") return [exprKind.value.operand];
  if (exprKind.case === "callExpr") return [exprKind.value.target, ...exprKind.value.args];
  if (exprKind.case === "listExpr") return exprKind.value.elements;
  if (exprKind.case === "structExpr") {
    return exprKind.value.entries.flatMap(({ keyKind, value }) =>
      keyKind.case === "mapKey" ? [keyKind.value, value] : [value],
    );
  }
  if (exprKind.case !== "comprehensionExpr") return [];
  const { iterRange, accuInit, loopCondition, loopStep, result } = exprKind.value;
  return [iterRange, accuInit, loopCondition, loopStep, result];
}

/**
 * The library has no cost limit. So each loop is charged for its range, and each linear function
 * for its arguments.
 */
function addCharges(nodes: readonly Expr[]): void {
  const accumulators = new Set<string | undefined>();
  const loopSizes = new Map<Expr, number>();
  for (const node of nodes) {
    if (node.exprKind.case !== "comprehensionExpr") continue;
    accumulators.add(node.exprKind.value.accuVar);
    loopSizes.set(node, [...nodesIn(node.exprKind.value.loopStep)].length);
  }
  for (const node of nodes) {
    const { exprKind } = node;
    if (exprKind.case === "comprehensionExpr" && exprKind.value.iterRange !== undefined) {
      exprKind.value.iterRange = charged(exprKind.value.iterRange, loopSizes.get(node) ?? 1);
    }
    if (exprKind.case !== "callExpr" || !linearFunctions.has(exprKind.value.function)) continue;
    const call = exprKind.value;
    const [first, second] = call.args;
    if (accumulators.has(identifierOf(first)) && second?.exprKind.case === "listExpr") {
      // A macro appends to its accumulator in constant time.
      call.function = appendFunction;
      continue;
    }
    const isFree = (arg: Expr): boolean => arg.exprKind.case === "constExpr";
    call.args = call.args.map((arg) => (isFree(arg) ? arg : charged(arg, 1)));
    if (call.target !== undefined) call.target = charged(call.target, 1);
  }
}

function charged(value: Expr, factor: number): Expr {
  const { expr } = parse(`charge(0, ${factor})`);
  if (expr.exprKind.case === "callExpr") {
    expr.exprKind.value.function = chargeFunction;
    expr.exprKind.value.args[0] = value;
  }
  return expr;
}
