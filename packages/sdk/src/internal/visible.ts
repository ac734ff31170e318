/** Makes untrusted text safe to print. */

/**
 * Characters that break a line, move the cursor, change colours or reverse the direction of text.
 */
const unsafe = /[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu;

/**
 * Replaces control characters with `\u` escapes, so that a resource's name cannot control the
 * terminal.
 */
export function visible(text: string): string {
  return text.replace(unsafe, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
