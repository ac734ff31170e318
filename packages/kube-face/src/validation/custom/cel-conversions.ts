/**
 * CEL's conversions between strings and numbers. The library's follow JavaScript, and so accept an
 * empty string.
 */

import { type CelFunc, celFunc, CelScalar, type CelUint, celUint } from "@bufbuild/cel";

const { DOUBLE, INT, STRING, UINT } = CelScalar;

function toInt(text: string): bigint {
  const number = /^[+-]?\d{1,99}$/.test(text) ? BigInt(text) : undefined;
  if (number !== undefined && BigInt.asIntN(64, number) === number) return number;
  throw new Error("type conversion error from 'string' to 'int'");
}

function toUint(text: string): CelUint {
  const number = /^\d{1,99}$/.test(text) ? BigInt(text) : undefined;
  if (number !== undefined && BigInt.asUintN(64, number) === number) return celUint(number);
  throw new Error("type conversion error from 'string' to 'uint'");
}

function toDouble(text: string): number {
  if (/^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$|^nan$/i.test(text)) return Number(text);
  if (/^[+-]?inf(?:inity)?$/i.test(text)) return text.startsWith("-") ? -Infinity : Infinity;
  throw new Error("type conversion error from 'string' to 'double'");
}

/** Go's `%g`, which has an exponent from a million up. */
function fromDouble(number: number): string {
  if (Object.is(number, -0)) return "-0";
  if (Math.abs(number) === Infinity) return number > 0 ? "+Inf" : "-Inf";
  const size = Math.abs(number);
  const hasExponent = size >= 1e6 || (size > 0 && size < 1e-4);
  return hasExponent ? number.toExponential().replace(/(?<=e[+-])\d$/, "0$&") : String(number);
}

export const conversionFunctions: readonly CelFunc[] = [
  celFunc("int", [STRING], INT, toInt),
  celFunc("double", [STRING], DOUBLE, toDouble),
  celFunc("string", [DOUBLE], STRING, fromDouble),
  celFunc("uint", [STRING], UINT, toUint),
];
