/** Compiles the patterns of schemas with RE2, which has Go's syntax and matches in linear time. */

import { RE2JS } from "re2js";

const maxCached = 1_000;
const compiled = new Map<string, RE2JS | undefined>();

/** Returns undefined if the pattern is not valid. */
export function compilePattern(pattern: string): RE2JS | undefined {
  if (!compiled.has(pattern)) {
    if (compiled.size >= maxCached) compiled.clear();
    try {
      compiled.set(pattern, RE2JS.compile(pattern));
    } catch {
      compiled.set(pattern, undefined);
    }
  }
  return compiled.get(pattern);
}
