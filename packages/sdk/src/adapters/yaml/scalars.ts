/** How Kubernetes types plain (unquoted) scalars, as values and as keys. */

import { DecimalNumber, type ManifestValue } from "../manifest-value.ts";
import { isJsonNumber } from "../translation-text.ts";

/**
 * A node that has been read but not yet used as a key or value. A `string` is an untyped plain
 * scalar.
 */
export type Node = ManifestValue | ExplicitString;

/** A scalar that is always a string, because it is quoted, a block scalar or tagged. */
export class ExplicitString {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const words = new Map<string, null | boolean>();
for (const word of ["", "~", "null", "Null", "NULL"]) words.set(word, null);
for (const word of ["y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE"]) {
  words.set(word, true);
}
for (const word of ["n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE"]) {
  words.set(word, false);
}

/**
 * Types an untagged plain scalar. Infinity and NaN become the non-JSON numbers `.inf` and `.nan`.
 */
export function plainValue(text: string): null | boolean | string | DecimalNumber {
  const word = text.length > 5 ? undefined : words.get(text); // No keyword is longer.
  if (word !== undefined) return word;
  const number = numberOf(text);
  if (number === undefined) return text;
  if (typeof number === "string") return new DecimalNumber(number);
  // Keep the written digits. Kubernetes rounds to a double, and parsing these digits gives the same
  // one.
  return new DecimalNumber(
    Number.isFinite(number) && isJsonNumber(text) ? text : floatText(number),
  );
}

/**
 * Converts a boolean or numeric key to a string. Returns undefined for keys that Kubernetes
 * rejects.
 */
export function nonStringKey(text: string): string | undefined {
  const word = words.get(text);
  if (word !== undefined) return word === null ? undefined : String(word);
  const number = numberOf(text);
  if (typeof number === "number") return floatKey(number);
  // Integers from 2^63 up are uint64 in Go, which Kubernetes does not accept as a key.
  return number !== undefined && BigInt(number) < 2n ** 63n ? number : undefined;
}

const leadingZeros = /^([-+]?0[xXbBoO]?)0+(?=\d)/;
/**
 * An optional sign, then a hexadecimal, binary, octal or decimal integer of roughly 64 bits at
 * most.
 */
const integerPattern =
  /^([-+]?)(0[xX][\da-fA-F]{1,17}|0[bB][01]{1,64}|0[oO]?[0-7]{1,22}|\d|[1-9]\d{0,19})$/;
const decimalPattern = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/;
const infinityPattern = /^([-+]?)\.(?:inf|Inf|INF)$/;

/**
 * Parses a plain scalar as a number: an integer as decimal text, a float as a number. Undefined if
 * it is neither.
 */
export function numberOf(written: string): string | number | undefined {
  // Fast paths: most strings start with a letter, and most numbers are short integers.
  if (written > ":") return undefined;
  if (/^[1-9]\d{0,14}$/.test(written)) return written;
  if (!/^[-+.\d][-+.\da-fA-FinINoOxX_]*$/.test(written)) return undefined;
  // Underscores are ignored. In a number that starts with a dot, they must be between digits.
  const text = written.replaceAll(written.startsWith(".") ? /(?<=\d)_(?=\d)/g : "_", "");
  const integer = integerOf(text);
  if (integer !== undefined) return integer;
  const infinity = infinityPattern.exec(written);
  if (infinity !== null) return infinity[1] === "-" ? -Infinity : Infinity;
  if (/^\.(?:nan|NaN|NAN)$/.test(written)) return Number.NaN;
  const float = decimalPattern.test(text) ? Number(text) : Infinity;
  return Number.isFinite(float) ? float : undefined;
}

/** The decimal text of an integer, if it has at most 64 bits. */
function integerOf(text: string): string | undefined {
  const [, sign, digits] = integerPattern.exec(text.replace(leadingZeros, "$1")) ?? [];
  if (digits === undefined) return undefined;
  const magnitude = BigInt(digits.replace(/^0(?=\d)/, "0o"));
  // Only an unsigned integer may use all 64 bits.
  const limit = sign === "" ? 2n ** 64n - 1n : sign === "-" ? 2n ** 63n : 2n ** 63n - 1n;
  if (magnitude > limit) return undefined;
  return String(sign === "-" ? -magnitude : magnitude);
}

/** Formats a float as Go's JSON encoder does. That matches JavaScript, except for negative zero. */
function floatText(value: number): string {
  if (Number.isNaN(value)) return ".nan";
  if (!Number.isFinite(value)) return value < 0 ? "-.inf" : ".inf";
  return Object.is(value, -0) ? "-0" : String(value);
}

/** Formats a float key as Kubernetes does: rounded to 32 bits, in the style of C's `%g`. */
function floatKey(value: number): string {
  const single = Math.fround(value);
  if (single === 0 || !Number.isFinite(single)) return floatText(single);
  let digits = 0;
  while (Math.fround(Number(single.toExponential(digits))) !== single) digits++;
  const [mantissa = "", exponent = "0"] = single.toExponential(digits).split("e");
  const power = Number(exponent);
  if (power >= -4 && power < 6) return String(Number(`${mantissa}e${power}`));
  const sign = power < 0 ? "-" : "+";
  return `${mantissa}e${sign}${String(Math.abs(power)).padStart(2, "0")}`;
}
