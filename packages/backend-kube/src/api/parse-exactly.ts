/** Parses JSON without rounding large integers. */

/**
 * Node 22 has `JSON.rawJSON` and gives a reviver the source text. TypeScript has no types for
 * either yet.
 */
const rawJson = (JSON as unknown as { readonly rawJSON: (text: string) => unknown }).rawJSON;

/**
 * Integers too large for a number keep their digits, and `JSON.stringify` writes them back
 * unchanged.
 */
export function parseExactly(text: string): unknown {
  // A reviver makes parsing ten times slower, so it is used only when it can matter.
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, exactNumber as Parameters<typeof JSON.parse>[1]);
}

function exactNumber(_: string, value: unknown, { source }: { readonly source?: string }): unknown {
  const isRounded = typeof value === "number" && !Number.isSafeInteger(value);
  return isRounded && source !== undefined && /^-?\d+$/.test(source) ? rawJson(source) : value;
}
