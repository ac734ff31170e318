/** Writes values as the compact JSON that serde_json writes. */

import { CatalogSnapshotError } from "../codec/catalog-snapshot-error.ts";
import { printable } from "../reference/index.ts";

/** The maximum nesting depth that serde_json can read. */
const maxDepth = 127;

/**
 * The maximum number of digits in an integer. serde_json reads every integer up to this length, and
 * the limit keeps bigint conversion fast.
 */
export const maxIntegerDigits = 308;

/** The path to a value, for error messages: its key or index, and its parent. */
export interface Place {
  readonly name: string | number;
  readonly parent?: Place;
}

/**
 * Serializes a value as JSON that {@link plainValue} reads back unchanged. Undefined properties are
 * omitted. A bigint is written as an integer and a number above 2^53 as a float (`1e+16`), so that
 * both keep their type.
 *
 * @param depth The number of collections that enclose the value.
 * @throws CatalogSnapshotError `encode`, with the value's path, if JSON cannot represent it.
 */
export function writeJsonText(value: unknown, place: Place, depth: number): string {
  if (value === null || typeof value === "boolean") return String(value);
  if (typeof value === "object") return collectionText(value, place, depth + 1);
  if (typeof value === "string") return stringText(value, place);
  if (typeof value === "number") return numberText(value, place);
  if (typeof value === "bigint") return bigintText(value, place);
  return refuse(place, value === undefined ? "undefined" : `a ${typeof value}`);
}

function collectionText(value: object, place: Place, depth: number): string {
  if (depth > maxDepth) refuse(place, `nested deeper than ${maxDepth} levels`);
  if ("toJSON" in value && typeof value.toJSON === "function") {
    return writeJsonText(value.toJSON(""), place, depth);
  }
  if (Array.isArray(value)) {
    // Array.from visits holes, which map() would skip.
    const items = Array.from(value, (item, at) =>
      writeJsonText(item, { name: at, parent: place }, depth),
    );
    return `[${items.join(",")}]`;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) {
    refuse(place, `${value.constructor?.name || "an object of a class"} without toJSON`);
  }
  const members = Object.entries(value)
    .filter(([, member]) => member !== undefined)
    .map(([name, member]) => {
      const inner = { name, parent: place };
      return `${stringText(name, inner)}:${writeJsonText(member, inner, depth)}`;
    });
  return `{${members.join(",")}}`;
}

function stringText(value: string, place: Place): string {
  if (!value.isWellFormed()) refuse(place, "text with a lone surrogate");
  return JSON.stringify(value);
}

const bigintLimit = 10n ** BigInt(maxIntegerDigits);

function bigintText(value: bigint, place: Place): string {
  if (-bigintLimit < value && value < bigintLimit) return value.toString();
  return refuse(place, `an integer of more than ${maxIntegerDigits} digits`);
}

/**
 * Formats a number with the fewest digits that round-trip, as serde_json 1.0.154 does. Anything but
 * a safe integer is written as a float, so that Rust reads it as one.
 */
function numberText(value: number, place: Place): string {
  if (!Number.isFinite(value)) refuse(place, String(value));
  if (Object.is(value, -0)) return "-0.0";
  if (Number.isSafeInteger(value)) return String(value);
  const sign = value < 0 ? "-" : "";
  const [mantissa = "", exponent = ""] = Math.abs(value).toExponential().split("e");
  const digits = mantissa.replace(".", "");
  const point = Number(exponent) + 1; // the decimal point's position in `digits`
  if (point > 16 || point < -4) {
    const fraction = digits.length > 1 ? `.${digits.slice(1)}` : "";
    const power = point > 0 ? `+${point - 1}` : String(point - 1);
    return `${sign}${digits.slice(0, 1)}${fraction}e${power}`;
  }
  if (point <= 0) return `${sign}0.${"0".repeat(-point)}${digits}`;
  const whole = digits.slice(0, point).padEnd(point, "0");
  return `${sign}${whole}.${digits.slice(point) || "0"}`;
}

function refuse(place: Place, what: string): never {
  throw new CatalogSnapshotError(
    "encode",
    `${placeText(place)} cannot be encoded as JSON: it is ${what}`,
  );
}

/** Formats a path as `catalog.items[3].name`. */
function placeText({ name, parent }: Place): string {
  if (parent === undefined) return String(name);
  const step = typeof name === "number" ? `[${name}]` : `.${printable(name)}`;
  return `${placeText(parent)}${step}`;
}
