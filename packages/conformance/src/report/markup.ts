/** A template tag for XML and HTML that escapes everything except other markup. */

import { visible } from "../subject/visible.ts";

/** Text that is already escaped. Only {@link markup} and {@link trusted} create it. */
export interface Markup {
  readonly markup: string;
}

/** A value that can be interpolated into a template. */
export type Part = Markup | string | number | undefined | readonly Part[];

/**
 * A template whose parts are escaped, for elements and for attributes in quotes.
 *
 * @example
 * markup`<td title="${message}">${name}</td>`
 */
export function markup(strings: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return { markup: String.raw({ raw: strings }, ...parts.map(written)) };
}

/** Marks the suite's own text as markup, without escaping it. */
export function trusted(text: string): Markup {
  return { markup: text };
}

function written(part: Part): string {
  if (part === undefined) return "";
  if (typeof part === "string" || typeof part === "number") return escape(String(part));
  return "markup" in part ? part.markup : part.map(written).join("");
}

/** Also escapes line breaks and tabs, which a parser would turn into spaces in an attribute. */
function escape(text: string): string {
  return visible(text).replace(/[&<>"'\t\n\r]/g, (character) => {
    return entities[character] ?? `&#${character.codePointAt(0)};`;
  });
}

const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
};
