/** Helpers for defining table columns. */

import { ageOf } from "../values/age.ts";
import { isObject, type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";

export interface Column {
  readonly name: string;
  /** Whether only `-o wide` shows it. */
  readonly isWide?: boolean;
  /** Null is shown as `<none>`. */
  readonly cell: (object: JsonObject) => Json;
}

export function column(name: string, cell: Column["cell"]): Column {
  return { name, cell };
}

export function wide(name: string, cell: Column["cell"]): Column {
  return { name, cell, isWide: true };
}

/** A cell that shows the value at a path, or `otherwise` if it is missing. */
export function valueAt(...path: readonly string[]): (otherwise?: Json) => Column["cell"] {
  return (otherwise = "") =>
    (object) =>
      at(object, ...path) ?? otherwise;
}

/** Joins the strings with commas. */
export function joined(texts: readonly string[], otherwise = "<none>"): string {
  return texts.length === 0 ? otherwise : texts.join(",");
}

/** `app=web,tier=front` */
export function labelsText(labels: Json | undefined): string {
  return joined(
    Object.entries(isObject(labels) ? labels : {})
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, value]) => `${key}=${plainText(value)}`),
  );
}

const operators: Readonly<Record<string, string>> = { In: "in", NotIn: "notin" };

/** Formats a label selector in the syntax of `kubectl -l`. */
export function selectorText(selector: Json | undefined): string {
  const labels = Object.entries(objectAt(selector, "matchLabels"))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${plainText(value)}`);
  const terms = listAt(selector, "matchExpressions").map((term) => {
    const key = textAt(term, "key") ?? "";
    const operator = textAt(term, "operator") ?? "";
    if (operator === "Exists") return key;
    if (operator === "DoesNotExist") return `!${key}`;
    return `${key} ${operators[operator] ?? operator} (${listAt(term, "values").map(plainText).join(",")})`;
  });
  return joined([...labels, ...terms]);
}

export const age: Column = column("Age", (object) =>
  ageOf(textAt(object, "metadata", "creationTimestamp")),
);

export const createdAt: Column = column(
  "Created At",
  (object) => at(object, "metadata", "creationTimestamp") ?? null,
);

/** The containers and images of a Pod template at this path. */
export function containerColumns(...path: readonly string[]): readonly Column[] {
  const all = (field: string): Column["cell"] => {
    return (object) =>
      joined(listAt(object, ...path, "containers").map((one) => textAt(one, field) ?? ""));
  };
  return [wide("Containers", all("name")), wide("Images", all("image"))];
}
