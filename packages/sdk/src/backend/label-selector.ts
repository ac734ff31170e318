/** Reads label selectors as Kubernetes writes them. */

import { printable } from "../reference/index.ts";

/** Whether labels match; `label` gives the value of a key, or undefined where there is none. */
export type LabelSelector = (label: (key: string) => string | undefined) => boolean;

/**
 * Reads terms between commas, all of which must hold: `app=web`, `app!=web`, `app in (web, api)`, `app notin (web)`, `app`,
 * `!app`, `replicas>2`, `replicas<2`. An empty text matches everything.
 *
 * @throws TypeError naming the term that cannot be read.
 */
export function parseLabelSelector(text: string): LabelSelector {
  const terms = text.trim() === "" ? [] : splitTerms(text).map(parseTerm);
  return (label) => terms.every((term) => term(label));
}

function splitTerms(text: string): string[] {
  const terms: string[] = [];
  let isInSet = false;
  for (const part of text.split(",")) {
    terms.push(isInSet ? `${terms.pop()},${part}` : part);
    isInSet = (isInSet || part.includes("(")) && !part.includes(")");
  }
  return terms.map((term) => term.trim());
}

function parseTerm(term: string): LabelSelector {
  const [, not, bare] = /^(!?)\s*([\w./-]+)$/.exec(term) ?? [];
  if (bare !== undefined) return (label) => (label(bare) === undefined) === (not === "!");

  const [, key, operator, operand = ""] =
    /^([\w./-]+)\s*(==?|!=)\s*([\w.-]*)$/.exec(term) ??
    /^([\w./-]+)\s+(in|notin)\s*\(([\w\s,.-]*)\)$/.exec(term) ??
    /^([\w./-]+)\s*([<>])\s*(\d+)$/.exec(term) ??
    [];
  const values = operand.split(",").map((value) => value.trim());
  if (key === undefined || values.some((value) => /\s/.test(value))) {
    throw new TypeError(
      `"${printable(term)}" is no term of a label selector, such as app=web, app in (web, api) or !app`,
    );
  }
  return (label) => {
    const value = label(key);
    if (operator === "!=" || operator === "notin")
      return value === undefined || !values.includes(value);
    if (value === undefined) return false;
    if (operator !== "<" && operator !== ">") return values.includes(value);
    if (!/^\d+$/.test(value)) return false;
    return operator === "<" ? BigInt(value) < BigInt(operand) : BigInt(value) > BigInt(operand);
  };
}
