/** Formats any thrown value as one line. */

import { inspect, type InspectOptions, stripVTControlCharacters } from "node:util";
import { BackendError } from "@engenho/sdk";
import { causeChain } from "@engenho/sdk/internal";
import { safeLines, shorten, longestSecret, withoutSecrets } from "./safe-text.ts";

/** The most characters of a message that are parsed, and of an error with its stack and causes. */
const longestError = 40_000;

const oneLine: InspectOptions = { depth: 1, breakLength: Infinity };

/** Returns the error's message on one line, with its root cause or its counterexample. */
export function errorLine(error: unknown): string {
  const text = plainText(messageOf(error)).trim();
  const line =
    propertyLine(text, error) ??
    lookalikePrefix(text, error) + withRootCause(firstStatement(text), error);
  return shorten(line);
}

function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return inspectBriefly(error, oneLine);
  // Node throws one without a message if every address of a host refuses the connection.
  const [first]: unknown[] = error instanceof AggregateError ? error.errors : [];
  const message: unknown = error.message || (first instanceof Error && first.message) || error.name;
  return typeof message === "string" ? message : inspectBriefly(message, oneLine);
}

/** The error as the cause of another, which Node prints: its masked text if it has a secret. */
export function safeCause(error: unknown): unknown {
  const text = inspect(error, { depth: 8 });
  return withoutSecrets(text) === text ? error : safeLines(errorDetails(error));
}

/** Formats the error with its stack, causes and fields. */
export function errorDetails(error: unknown): string {
  return typeof error === "string" ? plainText(error) : inspectBriefly(error, { depth: 4 });
}

/** `inspect` cuts a long string, perhaps through a secret, so what precedes a cut is dropped. */
function inspectBriefly(value: unknown, options: InspectOptions): string {
  const parts = plainText(inspect(value, options)).split(/(?=['"`]\.{3} \d+ more character)/);
  const last = parts.pop();
  return [...parts.map((part) => withoutSecrets(part).slice(0, -longestSecret)), last].join("");
}

function plainText(text: string): string {
  return stripVTControlCharacters(shorten(text, longestError));
}

/** Clients often wrap the useful part: "fetch failed" has "connect ECONNREFUSED" as its cause. */
function withRootCause(line: string, error: unknown): string {
  const root = causeChain(error).slice(1).at(-1);
  if (root === undefined) return line;
  const reason = firstStatement(plainText(BackendError.is(root) ? root.reason : messageOf(root)));
  return line.includes(reason) ? line : `${line} (caused by: ${reason})`;
}

/**
 * Flags an error that is formatted like a BackendError but is not one, which would confuse the
 * reader.
 */
function lookalikePrefix(text: string, error: unknown): string {
  if (!(error instanceof Error) || !/^\[[a-z_]+\] /.test(text)) return "";
  // The errors of scenarios and properties repeat the message of their cause.
  if (causeChain(error).some((each) => BackendError.is(each))) return "";
  return `${error.name}, not a BackendError: `;
}

function firstStatement(text: string): string {
  const lines = text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  const first = lines[0] ?? "";
  // Node's assertions put the expected and actual values on the lines after a colon.
  return first.endsWith(":") ? lines.join(" ") : first;
}

/** Condenses fast-check's report to the failure, the counterexample, and the seed and path. */
function propertyLine(text: string, error: unknown): string | undefined {
  const head = /^Property (?:failed after \d+ tests?|interrupted after \d+ tests?)/.exec(text)?.[0];
  if (head === undefined) return undefined;
  const cause = error instanceof Error && error.cause !== undefined ? error.cause : undefined;
  const replay = /^\{ seed: .*\}$/m.exec(text)?.[0];
  const counterexample = /^Counterexample: (.*)$/m.exec(text)?.[1];
  return [
    cause === undefined ? head : `${head}: ${errorLine(cause)}`,
    ...(counterexample === undefined
      ? []
      : [`counterexample ${shortValue(plain(counterexample))}`]),
    ...(replay === undefined ? [] : [`fast-check ${replay}`]),
  ].join("; ");
}

/** Removes noise from a counterexample: null prototypes, and the start of a multi-line schedule. */
function plain(value: string): string {
  return value
    .replaceAll(/__proto__: ?null(?:, ?)?/g, "")
    .replace(/schedulerFor\(\)`$/, "a schedule]");
}

function shortValue(value: string): string {
  return value.length > 160 ? `${value.slice(0, 159)}…` : value;
}
