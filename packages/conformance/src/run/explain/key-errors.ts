/**
 * Recognizes a client's error for a missing or an existing key. Clients share no code for these, so
 * this also reads messages. It only selects advice, which would be harmful for any other error: a
 * driver that followed it would report an outage as missing data.
 */

import { causeChain } from "@engenho/sdk/internal";

export function mayMeanMissingKey(error: unknown): boolean {
  return mentions(error, /\b(?:404|ENOENT)\b|not.?found|no.?such|not.?exist/i);
}

export function mayMeanExistingKey(error: unknown): boolean {
  return mentions(error, /\b(?:409|412|EEXIST)\b|exists|condition|conflict|duplicate|unique/i);
}

/** The status of a server's error, and the system calls that fail if there is no server. */
const outage = /(?<![\w./-])50[0-4](?![\w/-])|\b(?:connect|getaddrinfo)\b/;

function mentions(error: unknown, words: RegExp): boolean {
  const fields = ["name", "message", "code", "status", "statusCode", "syscall"];
  const text = [error, ...causeChain(error)]
    .flatMap((each): unknown[] => [each, ...fields.map((name) => Reflect.get(Object(each), name))])
    .filter((value) => typeof value === "string" || typeof value === "number")
    .join(" ");
  return words.test(text) && !outage.test(text);
}
