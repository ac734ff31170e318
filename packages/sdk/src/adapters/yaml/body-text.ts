/** Decodes a YAML body (UTF-8 or UTF-16) and normalizes its line breaks. */

import { invalidAt, unmarkedText } from "../manifest-text.ts";

/**
 * Matches characters that YAML does not allow unescaped. The decoder has already rejected lone
 * surrogates.
 */
const notAllowed = /[^\t\n\x20-\x7e\xa0-\ufffd]/;
const otherBreaks = /\r\n?|\x85/g;

/** @throws BackendError `invalid_manifest` for an invalid encoding or a control character. */
export function bodyText(body: Uint8Array): string {
  const text = unmarkedText(body);
  if (text.charCodeAt(0) === 0xfeff)
    throw invalidAt(text, 0, "the body begins with two byte order marks");
  if (!notAllowed.test(text)) return text;
  const plain = text.replace(otherBreaks, "\n");
  const offset = plain.search(notAllowed);
  if (offset === -1) return plain;
  const code = plain.charCodeAt(offset).toString(16).toUpperCase().padStart(4, "0");
  const problem = `the character U+${code} is not allowed in YAML; write it as an escape in double quotes`;
  throw invalidAt(plain, offset, problem);
}
