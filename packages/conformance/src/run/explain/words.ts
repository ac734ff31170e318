/** Names methods, keys and values as the author knows them. */

import { inspect } from "node:util";
import { BackendError } from "@engenho/sdk";
import { differsOnlyInEncoding, otherEncoding } from "../../checks/assertions.ts";
import { plural } from "../../checks/scenarios/plural.ts";
import { describeReference } from "../../checks/scenarios/references.ts";
import { blockBytes, type Content } from "../../stores/driver-calls/content.ts";
import type { DriverCall, Item } from "../../stores/driver-calls/driver-call.ts";
import { isReference } from "../../stores/history/entry-reference.ts";
import { errorLine } from "../../subject/error-line.ts";
import { showToken } from "../trace/describe-entry.ts";

/** The author's method that received a call, as code. */
export function methodOf(call: DriverCall | undefined): string {
  if (call?.handle === undefined) return "an outside writer";
  const method = `\`${call.batch === undefined ? call.method : "writeMany"}\``;
  // The driver of a SQL plugin is the SDK's.
  return call.handle.sqlCalls === undefined ? method : `\`query\` (in the SDK's ${method})`;
}

export function nameOf({ key, ref }: Item): string {
  if (ref === undefined) return showValue(key);
  const isValid = isReference(ref) && Object.values(ref).every((field) => field !== "");
  return isValid ? describeReference(ref) : showValue(ref);
}

/** A value from the author's code, which may have any type. */
export function showValue(value: unknown): string {
  if (typeof value === "string") return showToken(shorten(value));
  return inspect(value, { breakLength: Infinity, compact: true, maxStringLength: 60, depth: 1 });
}

/** Abbreviates UUIDs and long runs of one character. */
function shorten(text: string): string {
  return text
    .replaceAll(/([\da-f]{8})(?:-[\da-f]{4}){3}-[\da-f]{12}/g, "$1…")
    .replaceAll(/(.)\1{20,}/gu, (run, one: string) => `${one}…(${run.length} times)`);
}

export function sizeOf({ id, length }: Content): string {
  return length === undefined ? id : plural(length, "byte");
}

export function describeError(error: unknown): string {
  const isTyped = error instanceof Error && !BackendError.is(error) && error.name !== "Error";
  return `${isTyped ? `${error.name}: ` : ""}${errorLine(error)}`;
}

/** How returned bytes differ from those that were written. */
export function describeDifference(found: Content, written: Content): string {
  const sizes =
    found.length === written.length
      ? `the same length`
      : `${sizeOf(found)} instead of ${sizeOf(written)}`;
  const block = found.checksums?.findIndex((sum, index) => sum !== written.checksums?.[index]);
  if (block !== undefined && written.checksums !== undefined) {
    if (block < 0) return `only the first ${found.length} of ${sizeOf(written)}`;
    return `${sizes}; they first differ between bytes ${block * blockBytes} and ${(block + 1) * blockBytes}`;
  }
  const [actual, expected] = [found, written].map(({ bytes }) => bytes && Buffer.from(bytes));
  if (actual === undefined || expected === undefined) return sizes;
  if (differsOnlyInEncoding(actual, expected)) return otherEncoding;
  const inActual = actual.indexOf(expected);
  if (inActual >= 0) return `${sizes}, which contain the right ones from byte ${inActual}`;
  const offset = actual.findIndex((byte, index) => byte !== expected[index]);
  if (offset < 0) return `only the first ${actual.length} of ${sizeOf(written)}`;
  const parts = [actual, expected].map((bytes) => bytes.subarray(offset));
  return `${sizes}; from byte ${offset}, ${parts.map(describeStart).join(" instead of ")}`;
}

/** The first bytes, as text if they are printable. */
function describeStart(bytes: Buffer): string {
  const [text = ""] = /^[ -~]*/.exec(bytes.toString("latin1", 0, 24)) ?? [];
  if (text.length >= 8) return `the text ${showValue(text)}`;
  return bytes.toString("hex", 0, 8).replaceAll(/..(?!$)/g, "$& ");
}
