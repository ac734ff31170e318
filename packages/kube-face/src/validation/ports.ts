/** Validates the numbers, names and protocols of ports. */

import type { InvalidField } from "../http/api-error.ts";
import type { Json } from "../values/json.ts";
import { checkOneOf, invalidValue } from "./problems.ts";

export function checkPort(field: string, port: Json | undefined): readonly InvalidField[] {
  if (typeof port !== "number" || (port >= 1 && port <= 65_535)) return [];
  return [invalidValue(field, port, "must be between 1 and 65535, inclusive")];
}

const nameMistakes: readonly (readonly [pattern: RegExp, detail: string])[] = [
  [/^.{16}/s, "must be no more than 15 characters"],
  [/[^-a-z0-9]/, "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)"],
  [/^[^a-z]*$/, "must contain at least one letter (a-z)"],
  [/--/, "must not contain consecutive hyphens"],
  [/^-|-$/, "must not begin or end with a hyphen"],
];

export function checkPortName(field: string, name: string): readonly InvalidField[] {
  const [, detail] = nameMistakes.find(([pattern]) => pattern.test(name)) ?? [];
  return detail === undefined ? [] : [invalidValue(field, name, detail)];
}

/** A port's number or name. */
export function checkPortReference(field: string, port: Json): readonly InvalidField[] {
  return typeof port === "string" ? checkPortName(field, port) : checkPort(field, port);
}

export function checkProtocol(field: string, protocol: Json | undefined): readonly InvalidField[] {
  return checkOneOf(field, protocol, ["SCTP", "TCP", "UDP"]);
}
