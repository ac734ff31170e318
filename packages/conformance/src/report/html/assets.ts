/** Loads the page's stylesheet and script from the package's `page` directory. */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { type Markup, trusted } from "../markup.ts";

/** The content of a `style` or `script` element, and its hash for the content security policy. */
export interface InlineAsset {
  readonly content: Markup;
  /** `sha256-…` */
  readonly hash: string;
}

/** Reads an asset. The relative path is the same from `src` and from `dist`. */
export function inlineAsset(name: "page.css" | "page.js"): InlineAsset {
  const text = readFileSync(new URL(`../../../page/${name}`, import.meta.url), "utf8");
  const hash = `sha256-${createHash("sha256").update(text).digest("base64")}`;
  return { content: trusted(text), hash };
}
