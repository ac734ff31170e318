/** Formats references and other user text for messages. */

import type { ResourceRef } from "../contract/index.ts";

/**
 * Formats a reference as `Pod default/nginx` or `ClusterRole admin`. Escapes control characters and
 * truncates long fields.
 */
export function formatReference(ref: ResourceRef): string {
  const name = printable(ref.name);
  const address = ref.namespace === undefined ? name : `${printable(ref.namespace)}/${name}`;
  return `${printable(ref.kind)} ${address}`;
}

/**
 * Makes text safe for a one-line message: truncates it to 80 characters and escapes control
 * characters.
 */
export function printable(text: string): string {
  if (/^[\w ./:-]{0,80}$/.test(text)) return text;
  const cut = text.length > 80 ? `${text.slice(0, 77).toWellFormed()}…` : text;
  const escaped = JSON.stringify(cut).slice(1, -1).replaceAll('\\"', '"').replaceAll("\\\\", "\\");
  return escaped.replace(
    /[\u007f-\u009f\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
