/** Formats an invalid option value for an error message. */

import { inspect } from "node:util";

/**
 * Returns one short line, with anything before the `@` of an address removed because it may be a
 * password.
 */
export function describeValue(value: unknown): string {
  const redacted = typeof value === "string" ? withoutCredentials(value) : value;
  return inspect(redacted, { depth: -1, breakLength: Infinity, maxStringLength: 200 });
}

function withoutCredentials(text: string): string {
  const end = text.lastIndexOf("@");
  if (end < 0) return text;
  const scheme = /^[a-z][a-z0-9+.-]*:\/\//i.exec(text)?.[0] ?? "";
  return `${scheme}…${text.slice(end)}`;
}
