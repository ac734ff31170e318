/** Converts losslessly parsed JSON to ordinary JavaScript values. */

import { DecimalNumber, type ManifestValue } from "../adapters/manifest-value.ts";
import { CatalogSnapshotError } from "../codec/catalog-snapshot-error.ts";
import { maxIntegerDigits } from "./json-text.ts";

/**
 * Converts Maps to plain objects, in which `__proto__` is an ordinary property. Integers that a
 * number cannot hold exactly become bigints.
 *
 * @throws CatalogSnapshotError `decode` if a number is too large for either type.
 */
export function plainValue(value: ManifestValue): unknown {
  if (value instanceof DecimalNumber) return numberOf(value.text);
  if (Array.isArray(value)) return value.map(plainValue);
  if (!(value instanceof Map)) return value;
  const members: ReadonlyMap<string, ManifestValue> = value;
  // fromEntries() defines properties, where an assignment to `__proto__` would set the prototype.
  return Object.fromEntries(Array.from(members, ([name, member]) => [name, plainValue(member)]));
}

function numberOf(text: string): number | bigint {
  const value = Number(text);
  const isInteger = /^-?\d+$/.test(text);
  if (!isInteger || Number.isSafeInteger(value)) {
    if (Number.isFinite(value)) return value;
    throw new CatalogSnapshotError("decode", "a number is larger than 1.8e308");
  }
  // BigInt() takes superlinear time, so limit the number of digits.
  if (text.length - (text.startsWith("-") ? 1 : 0) <= maxIntegerDigits) return BigInt(text);
  throw new CatalogSnapshotError("decode", `an integer has more than ${maxIntegerDigits} digits`);
}
