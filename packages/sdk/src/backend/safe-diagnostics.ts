/** Reads the fields that authors add to diagnostics, which may hold anything, and may throw. */

import type { Diagnostics } from "../contract/index.ts";

/** Holds a warning for each field that was unreadable. It survives the spreads of wrappers. */
const unreadable = Symbol.for("engenho.unreadableDiagnostics");

type Fields = Record<string, unknown> & { [unreadable]?: readonly string[] };

/** Returns a driver's fields as they are, without those that cannot be read. It never throws. */
export function driverFields(read: () => object | undefined): object {
  try {
    return readableFields(refusePromise(read()) ?? {});
  } catch (error) {
    return { [unreadable]: [warningFor("the result of the driver's diagnostics()", error)] };
  }
}

/** Like a spread, but a getter that throws costs only its own field. */
export function readableFields<T extends object>(given: T): T {
  const source = given as Fields;
  const fields: Fields = {};
  const warnings = [...(source[unreadable] ?? [])];
  for (const name of Object.keys(source)) {
    try {
      fields[name] = refusePromise(source[name]);
    } catch (error) {
      warnings.push(warningFor(`the field "${name}" of diagnostics()`, error));
    }
  }
  if (warnings.length > 0) fields[unreadable] = warnings;
  return fields as T;
}

interface Converted {
  /** Plain data. Its `warnings` include those of `leftOut`. */
  readonly json: Diagnostics;
  /** A warning for each field that could not be converted. */
  readonly leftOut: readonly string[];
}

/**
 * Converts each field by itself. One that fails is left out whole, because an object with a cycle
 * is often a client, and the rest of it may hold a password.
 */
export function convertDiagnostics(diagnostics: Diagnostics): Converted {
  const fields: Diagnostics & Fields = readableFields(diagnostics);
  const leftOut = [...(fields[unreadable] ?? [])];
  const parts = diagnosticsOfParts(fields).map(convertDiagnostics);
  const json: Fields = {};
  for (const [name, value] of Object.entries(fields)) {
    try {
      if (name === "parts" && parts.length > 0) json[name] = parts.map((part) => part.json);
      else if (value !== undefined) json[name] = toJson(value);
    } catch (error) {
      leftOut.push(warningFor(`the field "${name}" of diagnostics()`, error));
    }
  }
  for (const part of parts)
    leftOut.push(...part.leftOut.map((line) => `${part.json.backend}: ${line}`));
  if (leftOut.length > 0) json["warnings"] = [json["warnings"] ?? [], leftOut].flat();
  return { json: json as Diagnostics, leftOut };
}

/** The diagnostics of a mix's parts. A driver may use the name `parts` for something else. */
export function diagnosticsOfParts(diagnostics: Diagnostics): readonly Diagnostics[] {
  try {
    const { parts } = diagnostics;
    return Array.isArray(parts) && parts.every((part) => part?.contract === 1) ? parts : [];
  } catch {
    return [];
  }
}

/** Reads an optional list of messages or kinds. Anything else counts as empty. */
export function linesOfField(diagnostics: Diagnostics, name: string): readonly string[] {
  try {
    const lines = diagnostics[name];
    return Array.isArray(lines) ? lines.map(String) : [];
  } catch {
    return [];
  }
}

function toJson(value: unknown): unknown {
  const text: string | undefined = JSON.stringify(value, (_, each: unknown) => {
    if (each instanceof Map || each instanceof Set) return [...each];
    return typeof each === "bigint" ? String(each) : refusePromise(each);
  });
  if (text === undefined) throw new TypeError(`this ${typeof value} has no JSON form`);
  return JSON.parse(text);
}

function refusePromise<T>(value: T): T {
  if (!(value instanceof Promise)) return value;
  // Nothing awaits it, so its rejection would end the process.
  value.catch(() => {});
  throw new TypeError("a promise is not awaited");
}

function warningFor(what: string, error: unknown): string {
  const message: unknown = error instanceof Error ? error.message : error;
  const reason = typeof message === "string" ? message.split("\n", 1)[0] : "it threw";
  return `${what} was left out (${reason}): return plain data that JSON can hold`;
}
