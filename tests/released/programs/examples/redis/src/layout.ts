/** How a store is laid out in Redis. */

import type { ResourceRef, Revision, StoredEntry } from "@engenho/sdk";

export type Keys = readonly [
  /** A hash with one field for each resource. */
  entries: string,
  /** A stream with one record for each write. The record of position N has the id `N-0`. */
  log: string,
  /** The position of the latest write. */
  position: string,
];

export function keysOf(store: string): Keys {
  return [`engenho:${store}:entries`, `engenho:${store}:log`, `engenho:${store}:position`];
}

/** JSON, because names may contain any separator. */
export function fieldOf({ kind, name, namespace }: ResourceRef): string {
  return JSON.stringify({ kind, name, namespace });
}

export function refOf(field: string): ResourceRef {
  return JSON.parse(field);
}

/**
 * The revision, a line break, and the envelope. The envelope is binary: never convert it to a
 * string.
 */
export function valueOf({ revision, envelope }: StoredEntry): Buffer {
  return Buffer.concat([Buffer.from(`${revision}\n`), envelope]);
}

export function entryOf(field: string, value: Buffer): StoredEntry {
  const end = value.indexOf("\n");
  const revision = value.toString("utf8", 0, end) as Revision;
  return { ref: refOf(field), revision, envelope: value.subarray(end + 1) };
}
