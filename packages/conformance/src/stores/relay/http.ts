/** The little that the relay knows of HTTP/1: where a message starts, and how to refuse one. */

import type { Direction } from "./fault.ts";

const firstLines: Readonly<Record<Direction, RegExp>> = {
  request: /^[A-Z]+ \S+ HTTP\/1\.[01]\r\n/,
  reply: /^HTTP\/1\.[01] \d{3}/,
};

/** Servers refuse a longer request line. */
const longestLine = 8_192;

/** Whether these bytes start with a request line or a status line. */
export function startsHttpMessage(direction: Direction, bytes: Uint8Array): boolean {
  const length = Math.min(bytes.length, longestLine);
  const start = Buffer.from(bytes.buffer, bytes.byteOffset, length).toString("latin1");
  return firstLines[direction].test(start);
}

/** The method of the request that starts with these bytes. */
export function methodOf(bytes: Uint8Array): string {
  return String.fromCodePoint(...bytes.subarray(0, bytes.indexOf(0x20)));
}

/** The body is valid JSON, so that a client which ignores the status does not fail by luck. */
export function errorReply(hasBody: boolean): string {
  const body = '{"message":"Service Unavailable"}';
  return [
    "HTTP/1.1 503 Service Unavailable",
    "Content-Type: application/json",
    `Content-Length: ${body.length}`,
    "Connection: close",
    "",
    hasBody ? body : "",
  ].join("\r\n");
}
