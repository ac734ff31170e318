/** How the drivers of key-value stores encode an entry. */

import type { ResourceRef, Revision, StoredEntry } from "@engenho/sdk";

/** JSON, because names may contain any separator. */
export function keyOf({ kind, name, namespace }: ResourceRef): string {
  return JSON.stringify({ kind, name, namespace });
}

export function refOf(key: string): ResourceRef {
  return JSON.parse(key) as ResourceRef;
}

/** The revision, a line break, and the envelope. */
export function valueOf({ revision, envelope }: StoredEntry): Buffer {
  return Buffer.concat([Buffer.from(`${revision}\n`), envelope]);
}

export function entryOf(key: string, value: Buffer): StoredEntry {
  const end = value.indexOf("\n");
  const revision = value.toString("utf8", 0, end) as Revision;
  return { ref: refOf(key), revision, envelope: value.subarray(end + 1) };
}
