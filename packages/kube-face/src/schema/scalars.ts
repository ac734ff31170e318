/** The values that Go's JSON decoder accepts for each scalar type of Kubernetes' API. */

import { type Json, jsonTypeOf, plainText } from "../values/json.ts";
import { amountOf } from "../values/quantity.ts";
import { isTime } from "../values/timestamp.ts";

/** Either the Go type that the value does not fit, or a whole message. */
type ScalarProblem = { readonly expected: string } | { readonly message: string };

type Check = (value: Json, path: string) => ScalarProblem | undefined;

const invalidQuantity =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

const anything: Check = () => undefined;

const checks: Readonly<Record<string, Check>> = {
  string: (value) => (typeof value === "string" ? undefined : { expected: "string" }),
  bool: (value) => (typeof value === "boolean" ? undefined : { expected: "bool" }),
  int32: (value) => (fitsInteger(value, 32) ? undefined : { expected: "int32" }),
  int64: (value) => (fitsInteger(value, 64) ? undefined : { expected: "int64" }),
  intOrString: (value) =>
    typeof value === "string" || fitsInteger(value, 32) ? undefined : { expected: "int32" },
  double: (value) => (Number.isFinite(numberOf(value)) ? undefined : { expected: "float64" }),
  quantity: (value) => (Number.isNaN(amountOf(value)) ? { message: invalidQuantity } : undefined),
  bytes: (value) => (typeof value === "string" ? checkBase64(value) : { expected: "[]uint8" }),
  time: (value, path) => {
    if (typeof value !== "string") return { expected: "string" };
    if (isTime(value)) return undefined;
    return { message: `${path} must be an RFC 3339 time, such as 2006-01-02T15:04:05Z` };
  },
  microTime: (value, path) => {
    if (typeof value !== "string") return { expected: "string" };
    if (isTime(value) && /[.,]\d{6}\D/.test(value)) return undefined;
    return {
      message: `${path} must be an RFC 3339 time with exactly six decimals, such as 2006-01-02T15:04:05.000000Z`,
    };
  },
  raw: anything,
  fieldsV1: anything,
};

/** Returns undefined for a type that is not a scalar. */
export function scalarCheckOf(type: string): Check | undefined {
  return checks[type];
}

/** Returns NaN if the value is not a number. */
function numberOf(value: Json): number {
  return jsonTypeOf(value) === "number" ? Number(plainText(value)) : Number.NaN;
}

function fitsInteger(value: Json, bits: 32 | 64): boolean {
  const number = numberOf(value);
  if (!Number.isInteger(number)) return false;
  // A double cannot tell the largest int64 from the next integer.
  const text = plainText(value);
  const integer = BigInt(/^-?\d+$/.test(text) ? text : number);
  return BigInt.asIntN(bits, integer) === integer;
}

const integerTypes = new Set(["int32", "int64", "intOrString"]);

/**
 * Writes an integer such as `1e3` in plain digits, as a cluster does when it reads YAML or a patch.
 * Go's clients cannot read it otherwise.
 */
export function withPlainNotation(value: Json, type: string): Json {
  if (!JSON.isRawJSON(value) || !integerTypes.has(type)) return value;
  const number = numberOf(value);
  if (Number.isSafeInteger(number)) return number;
  const isPlain = /^-?\d+$/.test(plainText(value));
  return isPlain || !Number.isInteger(number) ? value : JSON.rawJSON(String(BigInt(number)));
}

function checkBase64(lines: string): ScalarProblem | undefined {
  const text = lines.replaceAll(/[\r\n]/g, "");
  const stray = text.replace(/==?$/, "").search(/[^A-Za-z0-9+/]/);
  if (stray < 0 && text.length % 4 === 0) return undefined;
  const offset = stray < 0 ? text.length - (text.length % 4) : stray;
  return { message: `illegal base64 data at input byte ${offset}` };
}
