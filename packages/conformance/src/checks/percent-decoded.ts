/** Decodes percent escapes as a careless store might. */

/** Never throws: a malformed escape stays, and each byte becomes one character. */
export function percentDecoded(text: string): string {
  return text.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCodePoint(Number.parseInt(hex, 16)),
  );
}
