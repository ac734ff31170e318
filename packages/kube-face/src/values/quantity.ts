/** Resource quantities such as `500m` and `1Gi`. */

import { type Json, plainText } from "./json.ts";

/** Go takes a number without digits for zero, as in the `Mi` of an empty template value. */
const syntax = /^([+-]?\d*(?:\.\d*)?)(?:([eE][+-]?\d+)|([numkMGTPE]|[KMGTPE]i))?$/;
/** Most quantities, which need neither rounding nor another suffix. */
const plainlyCanonical = /^[1-9]\d{0,2}(?:[mkMGT]|[KMGT]i)?$/;
/** Suffixes for powers of 1,000, starting at 1,000 to the power of -3. */
const decimal = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];
/** Powers of 1,024. */
const binary = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

/** Returns NaN if the value is not a quantity. */
export function amountOf(quantity: Json | undefined): number {
  const untrimmed = plainText(quantity);
  const text = untrimmed.trim();
  // Go trims the text without unescaping it, so a tab or a line break makes it invalid.
  if (text !== untrimmed && /[\t-\r]/.test(untrimmed)) return Number.NaN;
  const [, digits, exponent = "", suffix = ""] = syntax.exec(text) ?? [];
  if (digits === undefined || text === "") return Number.NaN;
  if (!/\d/.test(digits)) {
    return /^[PE]i$/.test(suffix) || Number(exponent.slice(1)) < -9 ? Number.NaN : 0;
  }
  if (Math.abs(Number(exponent.slice(1))) >= 2 ** 63) return Number.NaN;
  const number = digits + exponent;
  if (suffix.endsWith("i")) return Number(number) * 1_024 ** binary.indexOf(suffix);
  // Rounded, so that 700m and 0.7 are equal.
  return Number((Number(number) * 1_000 ** (decimal.indexOf(suffix) - 3)).toPrecision(15));
}

/**
 * The canonical form: an integer with the largest possible suffix. `0.5` becomes `500m`, and
 * `1024Mi` becomes `1Gi`.
 */
export function canonicalQuantity(quantity: Json): string {
  const text = plainText(quantity);
  if (plainlyCanonical.test(text)) return text;
  const amount = amountOf(text);
  if (amount === 0) return "0";
  // Leave exponent notation and long numbers unchanged, so that no digits are lost.
  if (!Number.isFinite(amount) || /[eE][+-]?\d|[\d.]{15}/.test(text)) return text;
  if (text.endsWith("i") && Number.isInteger(amount)) {
    const power = binary.findLastIndex((_, index) => amount % 1_024 ** index === 0);
    return `${amount / 1_024 ** power}${binary[power]}`;
  }
  const scaled = decimal.map((_, index) => Number((amount / 1_000 ** (index - 3)).toPrecision(15)));
  const power = scaled.findLastIndex(Number.isInteger);
  return power < 0 ? text : `${scaled[power]}${decimal[power]}`;
}

/** Rounds a quantity away from zero to whole thousandths. Returns any other value unchanged. */
export function roundedToMillis(quantity: Json): Json {
  if (plainlyCanonical.test(plainText(quantity))) return quantity;
  const millis = Number((amountOf(quantity) * 1_000).toPrecision(15));
  if (!Number.isFinite(millis) || Number.isInteger(millis)) return quantity;
  return canonicalQuantity(`${Math.sign(millis) * Math.ceil(Math.abs(millis))}m`);
}
