/** Kubernetes' CEL functions for quantities such as `500m` and `1Gi`. The arithmetic is exact. */

import { type CelFunc, celFunc, celMethod, CelScalar, type CelValue } from "@bufbuild/cel";
import { charge } from "./cel-cost.ts";
import { OPAQUE, OpaqueType } from "./cel-opaque.ts";

const { BOOL, DYN, INT, STRING } = CelScalar;

/** The amount is `digits` times ten to the power of `exponent`. */
interface Quantity {
  readonly digits: bigint;
  readonly exponent: number;
  /**
   * Whether Kubernetes would hold the digits in an int64. It takes no other quantity for an
   * integer, not even `1.5Gi`.
   */
  readonly isCompact: boolean;
}

const syntax = /^([+-]?)0*(?!0)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+)|([KMGTPE])i|([numkMGTPE]))?$/;
/** Suffixes for powers of 1,000, starting at 1,000 to the power of -3. */
const decimalSuffixes = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];
/** Prefixes of `i` for powers of 1,024. */
const binarySuffixes = ["", "K", "M", "G", "T", "P", "E"];
/** Smaller parts are rounded away from zero. */
const nano = -9;
const maxInt64 = 2n ** 63n - 1n;

function powerOfTen(exponent: number): bigint {
  charge(exponent);
  return 10n ** BigInt(exponent);
}

function isInt64(value: bigint): boolean {
  return BigInt.asIntN(64, value) === value;
}

/** Returns undefined if the text is not a quantity. */
function parseQuantity(text: string): Quantity | undefined {
  const match = syntax.exec(text);
  if (match === null || text === "") return undefined;
  const [, sign, significant = "", fraction = "", power, binary, decimal = ""] = match;
  if (power !== undefined && !isInt64(BigInt(power))) return undefined;
  const whole = significant || "0";
  const bits = 10 * binarySuffixes.indexOf(binary ?? "");
  const scale =
    power === undefined
      ? 3 * decimalSuffixes.indexOf(decimal) + nano
      : Number(BigInt.asIntN(32, BigInt(power)));
  const exponent = scale - fraction.length;
  const size = BigInt(whole + fraction) << BigInt(bits);
  const hasFewDigits =
    binary === undefined
      ? whole.length + fraction.length <= 18
      : fraction === "" && whole.length + (bits * 3) / 10 <= 14;
  const isCompact = hasFewDigits && exponent >= nano;
  // A compact quantity needs no digit at all: `Mi` is zero.
  if (!isCompact && !/^[+-]?\.?\d/.test(text)) return undefined;
  const { digits, ...rest } = isCompact
    ? { digits: size, exponent, isCompact }
    : inNanos(size, exponent, binary !== undefined);
  return { digits: sign === "-" ? -digits : digits, ...rest };
}

function inNanos(size: bigint, exponent: number, isBinary: boolean): Quantity {
  const factor = powerOfTen(Math.abs(exponent - nano));
  const digits = exponent >= nano ? size * factor : (size + factor - 1n) / factor;
  const isCapped = isBinary && digits > maxInt64 * powerOfTen(-nano);
  return { digits: isCapped ? maxInt64 : digits, exponent: isCapped ? 0 : nano, isCompact: false };
}

function digitsAt({ digits, exponent }: Quantity, smaller: number): bigint {
  return digits * powerOfTen(exponent - smaller);
}

function add(left: Quantity, right: Quantity): Quantity {
  const areCompact = left.isCompact && right.isCompact;
  if (areCompact && right.digits === 0n) return left;
  if (areCompact && left.digits === 0n) return right;
  const exponent = Math.min(left.exponent, right.exponent);
  const first = digitsAt(left, exponent);
  const second = digitsAt(right, exponent);
  const digits = first + second;
  return { digits, exponent, isCompact: areCompact && [first, second, digits].every(isInt64) };
}

function subtract(left: Quantity, right: Quantity): Quantity {
  return add(left, { ...right, digits: -right.digits });
}

function signOf({ digits }: Quantity): number {
  return Math.sign(Number(digits));
}

function integerOf(quantity: Quantity): bigint | undefined {
  if (!quantity.isCompact || quantity.exponent < 0) return undefined;
  const integer = digitsAt(quantity, 0);
  return isInt64(integer) ? integer : undefined;
}

function identify({ digits, exponent }: Quantity): string {
  if (digits === 0n) return "0";
  const text = String(digits);
  const length = Array.from(text).findLastIndex((digit) => digit !== "0") + 1;
  return `${text.slice(0, length)}e${exponent + text.length - length}`;
}

const quantities = new OpaqueType<Quantity>("kubernetes.Quantity", {
  identify,
  compare: (left, right) => signOf(subtract(left, right)),
});

function toQuantity(text: string): CelValue {
  const quantity = parseQuantity(text);
  if (quantity !== undefined) return quantities.wrap(quantity);
  throw new Error(
    "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
  );
}

function operandOf(value: CelValue): Quantity {
  if (typeof value === "bigint") return { digits: value, exponent: 0, isCompact: true };
  return quantities.unwrap(value);
}

export const quantityFunctions: readonly CelFunc[] = [
  celFunc("quantity", [STRING], DYN, toQuantity),
  celFunc("isQuantity", [STRING], BOOL, (text) => parseQuantity(text) !== undefined),
  celFunc("sign", [OPAQUE], INT, (value) => BigInt(signOf(quantities.unwrap(value)))),
  ...Object.entries({ add, sub: subtract }).map(([name, operate]) =>
    celMethod(name, OPAQUE, [DYN], DYN, function (other) {
      return quantities.wrap(operate(quantities.unwrap(this), operandOf(other)));
    }),
  ),
  ...quantities.getters({
    asApproximateFloat: ({ digits, exponent }) => Number(digits) * Number(`1e${exponent}`),
    isInteger: (quantity) => integerOf(quantity) !== undefined,
    asInteger: (quantity) => {
      const integer = integerOf(quantity);
      if (integer === undefined) throw new Error("cannot convert value to integer");
      return integer;
    },
  }),
];
