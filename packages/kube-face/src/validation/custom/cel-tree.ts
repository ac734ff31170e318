/** Walks the syntax tree of a CEL expression. */

import type { parse } from "@bufbuild/cel";

export type Expr = ReturnType<typeof parse>["expr"];

export function identifierOf(expr: Expr | undefined): string | undefined {
  return expr?.exprKind.case === "identExpr" ? expr.exprKind.value.name : undefined;
}

/** Yields each node before its operands. */
export function* nodesIn(expr: Expr | undefined): Generator<Expr> {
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
