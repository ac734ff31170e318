/** Escapes invisible and unsafe characters for display. */

/**
 * Lone surrogates, noncharacters, bidirectional controls, the byte order mark, and control
 * characters other than tab, line feed and carriage return. XML 1.0 cannot represent most of them.
 */
const unseen =
  /[\p{Surrogate}\p{Noncharacter_Code_Point}\p{Bidi_Control}\u{feff}]|(?![\t\n\r])\p{Control}/gu;

/**
 * Replaces those characters with JavaScript escapes.
 *
 * @example
 * visible("a\0b"); // a\u{0}b
 */
export function visible(text: string): string {
  return text.replace(unseen, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}
