/** Splits an address into its scheme, target and typed query parameters. */

import { invalidAddress } from "./invalid-address.ts";
import { parameter, type ParameterType } from "./parameter-types.ts";

/**
 * `adopt=$ADOPT` with an unset variable must not turn a protection off. Other switches read an
 * empty value as true, like a name without a value.
 */
const emptySwitches: ReadonlySet<string> = new Set(["adopt=", "allowPublicKeyRetrieval="]);

/** The parts of `scheme:target?name=value`. */
export interface ParsedAddress<Parameters> {
  /** The text before the first colon. */
  readonly scheme: string;
  /** The text between the colon and the question mark, not decoded: `//host:6379/shop`. */
  readonly target: string;
  /**
   * The parameters that the address has. The others are absent, so this can be spread over
   * defaults.
   */
  readonly parameters: Partial<Parameters>;
}

/**
 * Parses an address for a plugin. Unlike `new URL`, it accepts several hosts, and it refuses
 * parameters that the plugin does not know.
 *
 * @throws BackendError `invalid_reference` for an unknown, repeated or invalid parameter. The
 *   message never has a value in it.
 * @example
 * const { target, parameters } = parseAddress("redis://host/shop?db=2", { db: parameter.integer });
 * // target is "//host/shop", and parameters is { db: 2 }
 */
export function parseAddress<Parameters extends object>(
  address: string,
  types: { readonly [Name in keyof Parameters]: ParameterType<Parameters[Name]> },
): ParsedAddress<Parameters> {
  const [beforeQuery, query] = splitAt(address, "?");
  const [scheme, target] = splitAt(beforeQuery, ":");
  const known = new Map(Object.entries<ParameterType<unknown>>(types));
  const values = new Map<string, unknown>();
  for (const pair of query.split("&")) {
    if (pair === "") continue;
    const [name, text] = splitAt(pair, "=");
    const type = known.get(name);
    if (type === undefined) {
      // Before an @, a question mark may be part of a password, and so may the "name" after it.
      const isSafeToShow = /^[\w-]{1,40}$/.test(name) && !query.includes("@");
      throw unknownParameter(scheme, isSafeToShow ? name : undefined, [...known.keys()]);
    }
    if (values.has(name)) throw invalidAddress(`the parameter ${name} appears twice: give it once`);
    const isUnclear = type === parameter.boolean && emptySwitches.has(pair);
    const value = isUnclear ? undefined : type.parse(decode(name, text));
    if (value === undefined) throw invalidAddress(`the parameter ${name} must be ${type.expected}`);
    values.set(name, value);
  }
  return { scheme, target, parameters: Object.fromEntries(values) as Partial<Parameters> };
}

function unknownParameter(
  scheme: string,
  name: string | undefined,
  known: readonly string[],
): Error {
  const problem =
    name === undefined
      ? "unknown parameter (in a password, write ? as %3F)"
      : `unknown parameter "${name}"`;
  const accepted = known.length === 0 ? "no parameters" : known.join(", ");
  return invalidAddress(`${problem}: ${scheme}: accepts ${accepted}`);
}

function decode(name: string, text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalidAddress(`the parameter ${name} has an invalid escape: write % as %25`);
  }
}

function splitAt(text: string, separator: string): readonly [before: string, after: string] {
  const index = text.indexOf(separator);
  return index === -1 ? [text, ""] : [text.slice(0, index), text.slice(index + 1)];
}
