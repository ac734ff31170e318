/** Compiles CEL expressions so that evaluating them is charged to a budget. */

import { isIP } from "node:net";
import {
  celEnv,
  type CelError,
  celFunc,
  type CelInput,
  type CelResult,
  CelScalar,
  isCelError,
  isCelList,
  isCelMap,
  parse,
  plan,
} from "@bufbuild/cel";
import { strings } from "@bufbuild/cel/ext";
import { Budget } from "./budget.ts";
import { isCidr } from "./formats.ts";
import { compilePattern } from "./patterns.ts";

type Expr = ReturnType<typeof parse>["expr"];

export interface Program {
  /** Whether the expression reads `oldSelf`, which makes it a transition rule. */
  readonly usesOldSelf: boolean;
  /** The fields that the expression selects directly from `self`. */
  readonly selfFields: readonly string[];
  /** Whether an evaluation failed while selecting a field, which means that the object lacks it. */
  readonly isMissingField: (error: CelError) => boolean;
  readonly run: (variables: Record<string, CelInput>, budget: Budget) => CelResult;
}

const { BOOL, DYN, INT, STRING } = CelScalar;

/** The budget of the evaluation in progress. Evaluation is synchronous, so there is only one. */
let activeBudget = new Budget();

/** Not a valid identifier, so a rule cannot call it. */
const chargeFunction = "@charge";

const environment = celEnv({
  funcs: [
    ...strings,
    celFunc("isIP", [STRING], BOOL, (text) => isIP(text) !== 0 && !/%|:.*\./.test(text)),
    celFunc("isCIDR", [STRING], BOOL, isCidr),
    // Returns its first argument, and charges that value's size times the second.
    celFunc(chargeFunction, [DYN, INT], DYN, (value, factor) => {
      const isCollection = isCelList(value) || isCelMap(value);
      const size = typeof value === "string" ? value.length / 10 : isCollection ? value.size : 0;
      activeBudget.spend(size * Number(factor));
      if (activeBudget.isExhausted) throw new Error("the cost limit was exceeded");
      return value;
    }),
  ],
  re2: {
    compile(pattern) {
      const compiled = compilePattern(pattern);
      if (compiled === undefined) throw new Error("invalid regular expression");
      return compiled;
    },
  },
});

/** Functions and operators whose time or result grows with their arguments. */
const linearFunctions = new Set([
  "@in",
  "_+_",
  "_==_",
  "_!=_",
  "contains",
  "format",
  "indexOf",
  "join",
  "lastIndexOf",
  "lowerAscii",
  "matches",
  "replace",
  "split",
  "upperAscii",
]);

/** @throws Error If the expression cannot be parsed. */
export function compileProgram(source: string): Program {
  const { expr } = parse(source);
  const nodes = [...nodesIn(expr)];
  const usesOldSelf = nodes.some((node) => identifierOf(node) === "oldSelf");
  const selfFields = nodes.flatMap(({ exprKind }) =>
    exprKind.case === "selectExpr" && identifierOf(exprKind.value.operand) === "self"
      ? [exprKind.value.field]
      : [],
  );
  const selections = nodes.filter(({ exprKind }) => exprKind.case === "selectExpr");
  const selectionIds = new Set(selections.map(({ id }) => id));
  // `a || b` reports the errors of both sides. If one side is merely unsupported, the rule might hold in Kubernetes.
  const isMissingField = ({ exprId, cause }: CelError): boolean =>
    selectionIds.has(exprId ?? 0n) &&
    (!Array.isArray(cause) || cause.filter(isCelError).every(isMissingField));
  addCharges(nodes);
  const evaluate = plan(environment, expr);
  return {
    usesOldSelf,
    selfFields,
    isMissingField,
    run(variables, budget) {
      budget.spend(nodes.length);
      activeBudget = budget;
      return evaluate(variables);
    },
  };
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

/** The library has no cost limit. So each loop is charged for its range, and each linear function for its arguments. */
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
    // A macro appends to its accumulator in constant time.
    const isFree = (arg: Expr): boolean =>
      arg.exprKind.case === "constExpr" || accumulators.has(identifierOf(arg));
    call.args = call.args.map((arg) => (isFree(arg) ? arg : charged(arg, 1)));
    if (call.target !== undefined) call.target = charged(call.target, 1);
  }
}

function charged(value: Expr, factor: number): Expr {
  const { expr } = parse(`charge(0, ${factor})`);
  if (expr.exprKind.case === "callExpr") {
    // Errors are attributed by id, and the parser's own ids would collide with those of the rule.
    expr.id = 0n;
    expr.exprKind.value.function = chargeFunction;
    expr.exprKind.value.args[0] = value;
  }
  return expr;
}
