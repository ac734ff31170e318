/** CEL's functions for regular expressions, with Go's syntax. */

import { type CelFunc, celFunc, celMethod, CelScalar } from "@bufbuild/cel";
import type { RE2JS } from "re2js";
import { compilePattern } from "./patterns.ts";

const { BOOL, DYN, INT, STRING } = CelScalar;

/** @throws Error If the pattern is not valid. */
export function compileRegex(pattern: string): RE2JS {
  const compiled = compilePattern(pattern);
  if (compiled === undefined) throw new Error("invalid regular expression");
  return compiled;
}

/** @param limit The number of matches. Negative: no limit. */
function findAll(text: string, pattern: string, limit: bigint): readonly string[] {
  const matcher = compileRegex(pattern).matcher(text);
  const found: string[] = [];
  let previousEnd = -1;
  while ((limit < 0n || found.length < limit) && matcher.find()) {
    const start = matcher.start();
    const end = matcher.end();
    // Go ignores an empty match directly after another match, and never splits a code point.
    const splitsPair = (text.codePointAt(start - 1) ?? 0) > 0xffff;
    if (end !== previousEnd && !splitsPair) found.push(text.slice(start, end));
    previousEnd = end;
  }
  return found;
}

export const regexFunctions: readonly CelFunc[] = [
  celFunc("matches", [STRING, STRING], BOOL, (text, pattern) => compileRegex(pattern).test(text)),
  celMethod("find", STRING, [STRING], STRING, function (pattern) {
    return findAll(this, pattern, 1n)[0] ?? "";
  }),
  celMethod("findAll", STRING, [STRING], DYN, function (pattern) {
    return findAll(this, pattern, -1n);
  }),
  celMethod("findAll", STRING, [STRING, INT], DYN, function (pattern, limit) {
    return findAll(this, pattern, limit);
  }),
];
