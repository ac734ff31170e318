/** Parses JSON without rounding large integers. */

/**
 * Integers too large for a number keep their digits, and `JSON.stringify` writes them back
 * unchanged.
 */
export function parseExactly(text: string): unknown {
  // A reviver makes parsing ten times slower, so it is used only when it can matter.
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, exactNumber);
}

function exactNumber(_: string, value: unknown, { source }: { readonly source?: string }): unknown {
  const isRounded = typeof value === "number" && !Number.isSafeInteger(value);
  return isRounded && source !== undefined && /^-?\d+$/.test(source) ? JSON.rawJSON(source) : value;
}
