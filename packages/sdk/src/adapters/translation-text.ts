/** The output buffer and value checks shared by the JSON and YAML writers. */

import { BackendError } from "../contract/index.ts";
import { maxDepth, maxTranslationLength } from "./limits.ts";
import type { DecimalNumber } from "./manifest-value.ts";

const jsonNumber = /^-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?$/;

/** Whether a text is a number in JSON's grammar. */
export function isJsonNumber(text: string): boolean {
  return jsonNumber.test(text);
}

/** Collects output. Throws `unsupported_format` if it exceeds the length limit. */
export class TranslationText {
  #text = "";

  add(text: string): void {
    if (this.#text.length + text.length > maxTranslationLength) {
      throw new BackendError(
        "unsupported_format",
        `the translation would be longer than ${maxTranslationLength} characters`,
      );
    }
    this.#text += text;
  }

  encode(): Uint8Array {
    return new TextEncoder().encode(this.#text);
  }
}

/** Returns the string if it can be encoded as UTF-8, and throws otherwise. */
export function checkText(text: string): string {
  if (text.isWellFormed()) return text;
  throw new BackendError("unsupported_format", "a string is not well-formed Unicode");
}

/** Returns the number's text if it is valid JSON, and throws otherwise. */
export function checkNumber(number: DecimalNumber): string {
  if (isJsonNumber(number.text)) return number.text;
  throw new BackendError("unsupported_format", "a DecimalNumber is not a valid JSON number");
}

/** @param depth The nesting level of the current collection, counted from 1. */
export function checkPrintDepth(depth: number): void {
  if (depth <= maxDepth) return;
  throw new BackendError("unsupported_format", `more than ${maxDepth} levels of nesting`);
}
