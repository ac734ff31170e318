/** The part of kubectl's JSONPath that printer columns use. */

import { isList, isObject, type Json, plainText } from "../values/json.ts";
import { at } from "../values/read.ts";

/** Returns what a step selects from one value. */
type Step = (value: Json) => readonly Json[];

type Parsed = { readonly steps: readonly Step[] } | { readonly unsupported: string };

/** `.name`, in which a backslash escapes a dot, or `['name']`. */
const field = /^\.((?:\\.|[^\s.,[\]$@{}*\\=!<>()])+)|^\.?\['([^']*)'\]/;
const wildcard = /^\.\*|^\.?\[\*\]/;
/** `[0]`, `[-1]` or `[1:3]`. */
const range = /^\.?\[(?:(-?\d+)|(-?\d*):(-?\d*))\]/;
/** `[?(@.type=="Ready")]`, or `[?(@.name)]` for the items that have the field. */
const filter = /^\.?\[\?\( *@([^\s=!<>()]*) *(?:(==|!=|<=?|>=?) *("[^"]*"|'[^']*'|[\w.-]+) *)?\)\]/;

const comparisons: Readonly<Record<string, (order: number) => boolean>> = {
  "==": (order) => order === 0,
  "!=": (order) => order !== 0,
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
};

/**
 * Returns a function that finds the path's first match, or undefined if a step is not supported.
 */
export function compileJsonPath(path: string): ((root: Json) => Json | undefined) | undefined {
  const parsed = parse(path);
  return "steps" in parsed ? (root) => firstMatch(parsed.steps, root) : undefined;
}

/** Returns the path from the first step that is not supported, if there is one. */
export function unsupportedStep(path: string): string | undefined {
  const parsed = parse(path);
  return "unsupported" in parsed ? parsed.unsupported : undefined;
}

function firstMatch(steps: readonly Step[], root: Json): Json | undefined {
  let found: readonly Json[] = [root];
  for (const step of steps) found = found.flatMap(step);
  return found[0];
}

function parse(path: string): Parsed {
  const steps: Step[] = [];
  for (let rest = path.trim(); rest !== "" && rest !== ".";) {
    const next = nextStep(rest);
    if (next === undefined) return { unsupported: rest };
    steps.push(next.step);
    rest = rest.slice(next.length);
  }
  return { steps };
}

function nextStep(text: string): { readonly step: Step; readonly length: number } | undefined {
  for (const [pattern, stepOf] of stepKinds) {
    const match = pattern.exec(text);
    const step = match === null ? undefined : stepOf(match);
    if (match !== null && step !== undefined) return { step, length: match[0].length };
  }
  return undefined;
}

const stepKinds = new Map<RegExp, (match: RegExpExecArray) => Step | undefined>([
  [field, ([, dotted, quoted = ""]) => fieldStep((dotted ?? quoted).replaceAll(/\\(.)/g, "$1"))],
  [wildcard, () => childrenOf],
  [range, ([, index, start = "", end = ""]) => rangeStep(index, start, end)],
  [filter, ([, path = "", operator, literal = ""]) => filterStep(path, operator, literal)],
]);

function fieldStep(name: string): Step {
  return (value) => {
    const child = at(value, name);
    return child === undefined ? [] : [child];
  };
}

function childrenOf(value: Json): readonly Json[] {
  if (isList(value)) return value;
  return isObject(value) ? Object.values(value).filter((child) => child !== undefined) : [];
}

function rangeStep(index: string | undefined, start: string, end: string): Step {
  return (value) => {
    if (!isList(value)) return [];
    if (index === undefined)
      return value.slice(Number(start), end === "" ? undefined : Number(end));
    const item = value.at(Number(index));
    return item === undefined ? [] : [item];
  };
}

function filterStep(path: string, operator: string | undefined, literal: string): Step | undefined {
  const select = compileJsonPath(path);
  if (select === undefined) return undefined;
  const isText = /^["']/.test(literal);
  const wanted = isText ? literal.slice(1, -1) : literal;
  const matches = (item: Json): boolean => {
    const value = select(item);
    if (value === undefined || operator === undefined) return value !== undefined;
    const text = plainText(value);
    const byText = text === wanted ? 0 : text < wanted ? -1 : 1;
    const order = !isText && typeof value === "number" ? value - Number(wanted) : byText;
    return comparisons[operator]?.(order) === true;
  };
  return (value) => (isList(value) ? value.filter(matches) : []);
}
