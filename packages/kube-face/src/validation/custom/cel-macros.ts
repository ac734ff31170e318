/**
 * Expands the macros that the library lacks into those that it has. A loop over one item gives a
 * value a name: `[a].map(x, b)[0]` is `b`, with `x` set to `a`.
 */

import { parse } from "@bufbuild/cel";
import { markedItem } from "./cel-syntax.ts";
import { type Expr, identifierOf, nodesIn } from "./cel-tree.ts";

/** The expression, with `A` and `B` set to the key and the value of `__entry`. */
function withEntry(expression: string): string {
  return `[__entry[0]].map(A, [__entry[1]].map(B, ${expression})[0])[0]`;
}

function overEntries(macro: string, ...expressions: readonly string[]): string {
  return `__entries(TARGET).${macro}(__entry, ${expressions.map(withEntry).join(", ")})`;
}

/**
 * By the method's name and its number of arguments, which are `A` to `D`. Each expression occurs
 * once, so that nested macros do not multiply.
 */
const templates = new Map([
  ["all/3", overEntries("all", "C")],
  ["exists/3", overEntries("exists", "C")],
  ["existsOne/3", overEntries("exists_one", "C")],
  ["exists_one/3", overEntries("exists_one", "C")],
  ["transformList/3", overEntries("map", "C")],
  ["transformList/4", overEntries("map", "C", "D")],
  ["transformMap/3", `__merge(${overEntries("map", "{__entry[0]: C}")})`],
  ["transformMap/4", `__merge(${overEntries("map", "C", "{__entry[0]: D}")})`],
  ["transformMapEntry/3", `__merge(${overEntries("map", "C")})`],
  ["transformMapEntry/4", `__merge(${overEntries("map", "C", "D")})`],
  ["sortBy/2", "[TARGET].map(__list, __sortByKeys(__list, __list.map(A, B)))[0]"],
  // These two evaluate their argument only if they need it.
  ["or/1", "[TARGET].map(__first, __first.hasValue() ? __first : A)[0]"],
  ["orValue/1", "[TARGET].map(__first, __first.hasValue() ? __first.value() : A)[0]"],
  ["optMap/2", "[TARGET].unwrapOpt().map(A, B).first()"],
  ["optFlatMap/2", "[TARGET].unwrapOpt().map(A, B).unwrapOpt().first()"],
]);

const argumentNames = ["A", "B", "C", "D"];

/** Changes the tree in place. @throws Error If a macro's variable is not a name. */
export function expandMacros(root: Expr): void {
  for (const node of [...nodesIn(root)].reverse()) {
    const expanded = expandCall(node) ?? expandList(node) ?? expandMap(node);
    if (expanded !== undefined) node.exprKind = expanded.exprKind;
  }
}

function expandCall({ exprKind }: Expr): Expr | undefined {
  if (exprKind.case !== "callExpr") return undefined;
  const { function: name, target, args } = exprKind.value;
  const template = templates.get(`${name}/${args.length}`);
  return template === undefined || target === undefined ? undefined : fill(template, target, args);
}

/** `[?a, b]` is `[a, optional.of(b)].unwrapOpt()`. */
function expandList(list: Expr): Expr | undefined {
  if (list.exprKind.case !== "listExpr") return undefined;
  const literal = list.exprKind.value;
  if (!literal.elements.some(markedItem)) return undefined;
  literal.elements = literal.elements.map((item) => markedItem(item) ?? present(item));
  return fill("TARGET.unwrapOpt()", list);
}

/** `{?k: a, l: b}` is `__unwrapValues({k: a, l: optional.of(b)})`. */
function expandMap(map: Expr): Expr | undefined {
  if (map.exprKind.case !== "structExpr") return undefined;
  const { entries } = map.exprKind.value;
  const keys = entries.map(({ keyKind }) =>
    keyKind.case === "mapKey" ? markedItem(keyKind.value) : undefined,
  );
  if (keys.every((key) => key === undefined)) return undefined;
  for (const [index, entry] of entries.entries()) {
    const key = keys[index];
    if (key === undefined) entry.value &&= present(entry.value);
    else entry.keyKind = { case: "mapKey", value: key };
  }
  return fill("__unwrapValues(TARGET)", map);
}

function present(value: Expr): Expr {
  return fill("optional.of(TARGET)", value);
}

function fill(template: string, target: Expr, args: readonly Expr[] = []): Expr {
  const { expr } = parse(template);
  const argumentOf = (name = ""): Expr | undefined =>
    name === "TARGET" ? target : args[argumentNames.indexOf(name)];
  // The nodes are listed first, so that the names inside the arguments stay as they are.
  for (const node of Array.from(nodesIn(expr))) {
    if (node.exprKind.case !== "comprehensionExpr") {
      node.exprKind = argumentOf(identifierOf(node))?.exprKind ?? node.exprKind;
      continue;
    }
    const variable = argumentOf(node.exprKind.value.iterVar);
    if (variable === undefined) continue;
    const name = identifierOf(variable);
    if (name === undefined) throw new Error("the variable of a macro must be a simple name");
    node.exprKind.value.iterVar = name;
  }
  return expr;
}
