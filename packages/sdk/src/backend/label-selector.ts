/** Parses Kubernetes label selectors. */

import { printable } from "../reference/index.ts";

/** Tests a set of labels. `label` returns the value of a key, or undefined if it is not set. */
export type LabelSelector = (label: (key: string) => string | undefined) => boolean;

/**
 * Parses comma-separated terms, all of which must match: `app=web`, `app!=web`, `app in (web,
 * api)`, `app notin (web)`, `app`, `!app`, `replicas>2`, `replicas<2`. An empty selector matches
 * everything.
 *
 * @throws TypeError naming the invalid term.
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
      `invalid label selector term "${printable(term)}": expected a term such as app=web, app in (web, api) or !app`,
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
