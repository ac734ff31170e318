/** Amounts such as `500m` and `1Gi`. */

import { type Json, plainText } from "./json.ts";

const syntax = /^([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)([numkMGTPE]|[KMGTPE]i)?$/;
/** Powers of 1,000, from the third negative one. */
const decimal = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];
/** Powers of 1,024. */
const binary = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

/** NaN for what is no quantity. */
export function amountOf(quantity: Json | undefined): number {
  const [, number, suffix = ""] = syntax.exec(plainText(quantity).trim()) ?? [];
  if (suffix.endsWith("i")) return Number(number) * 1_024 ** binary.indexOf(suffix);
  // Rounded, so that 700m and 0.7 are equal.
  return Number((Number(number) * 1_000 ** (decimal.indexOf(suffix) - 3)).toPrecision(15));
}

/** As a server writes it: a whole number with the largest suffix. `0.5` is `500m`, and `1024Mi` is `1Gi`. */
export function canonicalQuantity(quantity: Json): string {
  const text = plainText(quantity);
  const amount = amountOf(text);
  if (amount === 0) return "0";
  // Exponents keep their form, and long numbers their digits.
  if (!Number.isFinite(amount) || /[eE][+-]?\d|[\d.]{15}/.test(text)) return text;
  if (text.endsWith("i") && Number.isInteger(amount)) {
    const power = binary.findLastIndex((_, index) => amount % 1_024 ** index === 0);
    return `${amount / 1_024 ** power}${binary[power]}`;
  }
  const scaled = decimal.map((_, index) => Number((amount / 1_000 ** (index - 3)).toPrecision(15)));
  const power = scaled.findLastIndex(Number.isInteger);
  return power < 0 ? text : `${scaled[power]}${decimal[power]}`;
}
