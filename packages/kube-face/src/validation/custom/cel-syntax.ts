/**
 * Parses Kubernetes' CEL. The library's parser lacks the optional syntax and quoted field names, so
 * those are first rewritten to syntax that it has:
 *
 * | Source    | Parsed                       |
 * | --------- | ---------------------------- |
 * | `a.?b`    | `a.__optional().b`           |
 * | `a[?b]`   | `a.__optional()[b]`          |
 * | `[?a]`    | `[__optional ? 0 : a]`       |
 * | `{?k: v}` | `{__optional ? 0 : k: v}`    |
 *
 * The conditional only marks the item. Its precedence is the lowest, so it spans the whole item.
 */

import { parse } from "@bufbuild/cel";
import { type Expr, identifierOf, nodesIn } from "./cel-tree.ts";

export const optionalMark = "__optional";

const rawString = /(?:b?r|rb)(?:""".*?"""|'''.*?'''|"[^"]*"|'[^']*')/;
const longString = /b?(?:"""(?:\\.|[^\\])*?"""|'''(?:\\.|[^\\])*?''')/;
const shortString = /b?(?:"(?:\\.|[^\\"])*"|'(?:\\.|[^\\'])*')/;
const quotedName = /`[\w./ -]+`/;
const comment = /\/\/[^\n]*/;
const token = new RegExp(
  [rawString, longString, shortString, quotedName, comment, /\w+|\s+|./]
    .map(({ source }) => source)
    .join("|"),
  "gis",
);

/** @throws Error If the expression cannot be parsed. */
export function parseExpression(source: string): Expr {
  const parts: string[] = [];
  const quotedNames = new Map<string, string>();
  /** The last two tokens, without spaces and comments. */
  let previous = "";
  let beforePrevious = "";
  for (const [text] of source.matchAll(token)) {
    if (/^(?:\s|\/\/)/.test(text)) {
      if (parts.at(-1) !== " ") parts.push(" ");
      continue;
    }
    // The library refuses a space between a literal and what is selected from it.
    if ((text === "." || text === "[") && endsOperand(previous) && parts.at(-1) === " ")
      parts.pop();
    if (text.length > 1 && text.startsWith("`")) {
      const standIn = `__quoted${quotedNames.size}`;
      quotedNames.set(standIn, text.slice(1, -1));
      parts.push(standIn);
    } else if (text !== "?") parts.push(text);
    else if (previous === ".") parts.push(`${optionalMark}().`);
    else if (previous === "[" && endsOperand(beforePrevious)) {
      parts[parts.lastIndexOf("[")] = `.${optionalMark}()[`;
    } else parts.push(["[", "{", ","].includes(previous) ? `${optionalMark} ? 0 : ` : text);
    beforePrevious = previous;
    previous = text;
  }
  const { expr } = parse(parts.join("").trim());
  for (const { exprKind } of nodesIn(expr)) {
    if (exprKind.case !== "selectExpr") continue;
    exprKind.value.field = quotedNames.get(exprKind.value.field) ?? exprKind.value.field;
  }
  return expr;
}

function endsOperand(text: string): boolean {
  return text !== "in" && /[\w)\]}"'`]/.test(text.at(-1) ?? "");
}

/** The item of a list, or the key of a map, that follows a `?`. Undefined if there is no `?`. */
export function markedItem({ exprKind }: Expr): Expr | undefined {
  if (exprKind.case !== "callExpr" || exprKind.value.function !== "_?_:_") return undefined;
  const [condition, , item] = exprKind.value.args;
  return identifierOf(condition) === optionalMark ? item : undefined;
}
