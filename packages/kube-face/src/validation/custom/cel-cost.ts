/** Charges the evaluation of CEL to a budget, because the library has no cost limit. */

import { type CelFunc, celFunc, CelScalar, isCelList, isCelMap, parse } from "@bufbuild/cel";
import { Budget } from "./budget.ts";
import { type Expr, identifierOf, nodesIn } from "./cel-tree.ts";

const { DYN, INT } = CelScalar;

/** The budget of the evaluation in progress. Evaluation is synchronous, so there is only one. */
let activeBudget = new Budget();

export function chargeTo(budget: Budget): void {
  activeBudget = budget;
}

/**
 * A function calls this before work that can grow faster than its arguments.
 *
 * @throws Error If the budget is exhausted.
 */
export function charge(cost: number): void {
  activeBudget.spend(cost);
  if (activeBudget.isExhausted) throw new Error("the cost limit was exceeded");
}

// Neither is a valid identifier, so a rule cannot call them.
const chargeName = "@charge";
export const appendFunction = "@append";

/** Returns its first argument, and charges that value's size times the second. */
export const chargeFunction: CelFunc = celFunc(chargeName, [DYN, INT], DYN, (value, factor) => {
  const isCollection = isCelList(value) || isCelMap(value);
  const size = typeof value === "string" ? value.length / 10 : isCollection ? value.size : 0;
  charge(size * Number(factor));
  return value;
});

/** Functions and operators whose time or result grows with their arguments. */
const linearFunctions = new Set([
  "@in",
  "_+_",
  "_==_",
  "_!=_",
  "__entries",
  "charAt",
  "contains",
  "find",
  "findAll",
  "format",
  "includes",
  "indexOf",
  "isQuantity",
  "isSemver",
  "isSorted",
  "isURL",
  "join",
  "lastIndexOf",
  "lowerAscii",
  "matches",
  "max",
  "min",
  "optional.unwrap",
  "quantity",
  "replace",
  "reverse",
  "semver",
  "slice",
  "split",
  "substring",
  "sum",
  "unwrapOpt",
  "upperAscii",
  "url",
  "validate",
]);

/** Charges each loop for its range, and each linear function for its arguments. */
export function addCharges(nodes: readonly Expr[]): void {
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
      const { iterRange } = exprKind.value;
      // A loop over one item only names a value. Its body is charged with what encloses it.
      const isBinding =
        iterRange.exprKind.case === "listExpr" && iterRange.exprKind.value.elements.length === 1;
      if (!isBinding) exprKind.value.iterRange = charged(iterRange, loopSizes.get(node) ?? 1);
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
    expr.exprKind.value.function = chargeName;
    expr.exprKind.value.args[0] = value;
  }
  return expr;
}
