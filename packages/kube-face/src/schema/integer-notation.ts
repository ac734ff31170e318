/** Go refuses an integer that JSON writes as `1.0` or `1e3`, which parsing no longer shows. */

import type { Json } from "../values/json.ts";
import { checkFields } from "./check-fields.ts";
import { jsonFieldsOf } from "./schema.ts";

/** Most bodies have no such number, and need no second parse. */
const otherNotation = /[\s:,[]-?\d+(?:\.0+|(?:\.\d+)?[eE][+-]?\d+)[\s,}\]]/;

/**
 * @param body The parsed text.
 * @throws Error If a field of the type needs an integer, and has one in another notation.
 */
export function checkIntegerNotation(text: string, body: Json, type: string): void {
  if (jsonFieldsOf(type) === undefined || !otherNotation.test(text)) return;
  // A fraction is refused in exactly the fields that refuse these notations.
  const withFractions = JSON.parse(text, (_, value: Json, { source = "" }) =>
    Number.isInteger(value) && /[.eE]/.test(source) ? 0.5 : value,
  ) as Json;
  const others = new Set(checkFields(body, type).map(({ message }) => message));
  const problem = checkFields(withFractions, type).find(
    ({ message, identity = "" }) => identity.endsWith("=0.5") && !others.has(message),
  );
  if (problem === undefined) return;
  throw new Error(`${problem.message}: write it without a decimal point or an exponent`);
}
