/** Simulates careless edits by inserting, deleting and moving YAML syntax in known manifests. */

import { awkwardTexts } from "./arbitrary-values.ts";

const signs = [
  " ",
  "  ",
  "\t",
  "\n",
  "\n  ",
  "\r\n",
  ": ",
  "- ",
  "? ",
  ", ",
  " # c",
  "'",
  '"',
  "\\",
  "[",
  "]",
  "{",
  "}",
  "|\n  ",
  "|-\n  ",
  ">+\n   ",
  "|2\n",
  "&a ",
  "*a",
  "<<: ",
  "!!str ",
  "!!int ",
  "_",
  "0",
  "e",
  ".",
  "+",
  ...awkwardTexts.filter((text) => text.length < 30 && text !== "\ufeff"),
];

/** Returns `count` texts, each one to three edits away from an original. */
export function randomYaml(originals: readonly string[], count: number, seed: number): string[] {
  let state = seed;
  const below = (bound: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  const pick = <T>(items: readonly T[]): T => items[below(items.length)] as T;
  const edits: readonly ((before: string, after: string) => string)[] = [
    (before, after) => before + pick(signs) + after,
    (before, after) => before + after.slice(1 + below(4)),
    (before, after) =>
      before + after.replace(/(?<=[:-] ).*/, () => pick(signs) + pick(["", pick(signs)])),
    (before, after) => before + after.replace(/\n.*/, ""),
    (before, after) =>
      before +
      after.replace(/\n */, (indent) => indent + pick(pick(originals).split("\n")).trim() + indent),
  ];
  return Array.from({ length: count }, () => {
    let text = pick(originals);
    for (let left = 1 + below(3); left > 0; left--) {
      const at = below(text.length + 1);
      text = pick(edits)(text.slice(0, at), text.slice(at));
    }
    return text.toWellFormed();
  });
}
