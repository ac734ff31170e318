/** Tells the errors of one line apart. A client throws all of its server's errors from one line. */

import { crc32 } from "node:zlib";
import { BackendError, type ResourceRef } from "@engenho/sdk";

/** Where clients put the server's own code. A generic `code` often comes with one of the others. */
const codeFields = ["code", "errno", "errcode", "name", "status", "statusCode"];

/** Timing decides which of these a broken connection gives. */
const brokenConnection: ReadonlySet<unknown> = new Set([
  "ECONNREFUSED",
  "ECONNRESET",
  "EPIPE",
  "ETIMEDOUT",
]);

/** The suite has resources with these names, so they must not count in any message. */
const ambiguousWords: ReadonlySet<string> = new Set([
  "base",
  "default",
  "large",
  "missing",
  "null",
  "same",
  "target",
  "valid",
]);

/** A quoted column or constraint is part of the schema. Any other quoted text may be data. */
const schemaName = /\b(column|constraint) ["'`](\w+)["'`]/gi;
const quotedText = /(?<!\p{L})(["'`]).*\1(?!\p{L})/gu;

/** An HTTP status, and the members of a JSON body that say what went wrong. */
const httpStatus = /(?<=\b(?:HTTP|status|status code)\W{1,3})[1-5]\d\d\b/gi;
const jsonReason = /"(?:error|message|code|reason)": ?"((?:[^"\\]|\\.){0,500})"/gi;

/** A backend that sets no `ref` on its errors may name the call itself: `apply Pod shop/web:`. */
const callPrefix = /^(?:apply|get|list|delete|watch) [A-Z]\S*(?: \S+)?:/;

/** Numbers, paths, encoded keys and the names of stores. */
const variableText = /[\d/\\%]|conformance|.{40}/i;

/**
 * A hash of an error's own code and of its message, without numbers, quoted text and keys. It has
 * no text of the message, which may hold a secret.
 *
 * @param ref The resource of the call that failed.
 */
export function fingerprintOf(error: unknown, ref?: ResourceRef): string {
  const codes = codeFields.map((field): unknown => Reflect.get(Object(error), field));
  const text = BackendError.is(error) ? error.reason : String(Object(error).message ?? error);
  const facts = brokenConnection.has(codes[0])
    ? []
    : [...codes.map(String), ...factsIn(endsOf(text), ref)];
  return crc32(facts.join(" ")).toString(16);
}

/** A message of megabytes would take seconds. The digit removes the words that the cuts split. */
function endsOf(message: string): string {
  const kept = 20_000;
  return message.length > 2 * kept ? `${message.slice(0, kept)}0${message.slice(-kept)}` : message;
}

function factsIn(message: string, ref: ResourceRef | undefined): readonly string[] {
  const [line = ""] = message.trim().split("\n", 1);
  const reasons = [...message.matchAll(jsonReason)].map(([, text = ""]) =>
    text.replaceAll('\\"', '"'),
  );
  const words = [line, ...reasons].flatMap((text) => [...wordsOf(text, ref)]);
  return [...(line.match(httpStatus) ?? []), ...words];
}

function wordsOf(line: string, ref: ResourceRef | undefined): Set<string> {
  const keys = [ref?.name, ref?.namespace, ref?.kind].filter((key) => typeof key === "string");
  const unquoted = line
    .replace(callPrefix, "")
    .replaceAll(schemaName, (_, type: string, name: string) => `${type} ${withoutStore(name)}`)
    .replaceAll(quotedText, " ");
  const words = keys
    .reduce(withoutKey, unquoted)
    .split(/\s+/)
    .filter((text) => !variableText.test(text))
    .flatMap((text) => text.match(/\p{L}{3,}/gu) ?? []);
  return new Set(words.filter((word) => !ambiguousWords.has(word)));
}

/** A server derives the name of a constraint from that of its table. */
function withoutStore(name: string): string {
  return name
    .split("_")
    .filter((part) => !variableText.test(part))
    .join("_");
}

/** Puts a number in the key's place, which also removes the text that is joined to it. */
function withoutKey(text: string, key: string): string {
  if (!/\p{L}{3}/u.test(key)) return text;
  return text.replaceAll(new RegExp(`(?<!\\p{L})${RegExp.escape(key)}(?!\\p{L})`, "gu"), "0");
}
