/** Checks the author's description, because plugins often run without a type check. */

import { builtInParameters } from "./address.ts";
import type { SqlSystem } from "./sql-system.ts";

const requiredErrors = ["missing", "conflict", "denied"];

/** @throws TypeError */
export function checkSystem(system: SqlSystem): void {
  for (const name of ["scheme", "passwordVariable", "isPrimary", "bytesType"] as const) {
    if (typeof system?.[name] !== "string" || system[name] === "")
      throw new TypeError(`system.${name} must be a string that is not empty`);
  }
  if (!Number.isInteger(system.port)) throw new TypeError("system.port must be an integer");
  if (typeof system.connect !== "function")
    throw new TypeError("system.connect must be a function");
  if (!Array.isArray(system.session))
    throw new TypeError("system.session must be an array of statements");
  const errors: Record<string, unknown> = { ...system.errors };
  for (const name of [...Object.keys(errors), ...requiredErrors]) {
    if (name !== "full" && !requiredErrors.includes(name))
      throw new TypeError(
        `system.errors.${name} is unknown: use missing, conflict, denied or full`,
      );
    if (!Array.isArray(errors[name]))
      throw new TypeError(`system.errors.${name} must be an array of error codes`);
  }
  const taken = builtInParameters.find((name) => name in (system.parameters ?? {}));
  if (taken !== undefined)
    throw new TypeError(`system.parameters.${taken} is built in: choose another name`);
}
