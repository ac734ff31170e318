/** How names, references and revisions appear in the tables, and how columns are read. */

import { Buffer } from "node:buffer";
import { createHash, randomBytes } from "node:crypto";
import type { LogHead, Position, StoredEntry } from "../backend/index.ts";
import { BackendError, type ResourceRef, type Revision } from "../contract/index.ts";
import { pluginBug, unavailable } from "./errors.ts";
import type { SqlSystem } from "./sql-system.ts";

export type Row = Readonly<Record<string, unknown>>;

/** Fits every character set, and is safe even with a client that quotes values by itself. */
export function escapeText(text: string): string {
  return encodeURIComponent(text).replaceAll("'", "%27");
}

/** A hash in hexadecimal fits every index, and no collation takes two of them for equal. */
export function idOf(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}

export function keyOf({ kind, namespace = "", name }: ResourceRef): string {
  return [kind, namespace, name].map(escapeText).join("/");
}

export function referenceOf(row: Row): ResourceRef {
  const key = textOf(row, "ref");
  try {
    const [kind, namespace, name, ...rest] = key.split("/").map(decodeURIComponent);
    if (kind && name && rest.length === 0)
      return namespace ? { kind, name, namespace } : { kind, name };
  } catch {
    // An invalid escape gets the same error.
  }
  const reason = `a row has the invalid ref ${JSON.stringify(key)}: correct it in SQL`;
  throw new BackendError("corrupt", reason);
}

const randomDigits = 24;
const countDigits = 8;

/**
 * Ends in the number of entries after the commit, if that is known. An earlier release would leave
 * a column with that number out of date, but it replaces the whole id.
 */
export function newCommitId(entries: number | undefined): string {
  const random = randomBytes(randomDigits / 2).toString("hex");
  if (entries === undefined || entries < 0) return random;
  return random + entries.toString(16).padStart(countDigits, "0");
}

export function entryCountOf(commitId: string | undefined): number | undefined {
  if (commitId?.length !== randomDigits + countDigits) return undefined;
  return Number.parseInt(commitId.slice(randomDigits), 16);
}

/** The commit id keeps a revision unique even if its position is used again after a failover. */
export function revisionOf(position: Position, commitId: string): Revision {
  return `${position}-${commitId}` as Revision;
}

/** The write that made a revision. Undefined for one that an operator has set in SQL. */
export function commitOf(revision: Revision): LogHead | undefined {
  const [, position, commitId] = /^(\d+)-(.+)$/.exec(revision) ?? [];
  if (position === undefined || commitId === undefined) return undefined;
  return { position: BigInt(position), commitId };
}

export function positionOf(revision: Revision): Position {
  return BigInt(revision.slice(0, revision.indexOf("-")));
}

/** Some clients take no other kind of bytes. */
export function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Copies the envelope, which would otherwise keep the client's whole read buffer alive. */
export function entryOf(row: Row, revision: Revision): StoredEntry {
  const { envelope } = row;
  if (!(envelope instanceof Uint8Array)) throw wrongColumn("envelope", "a Uint8Array");
  return { ref: referenceOf(row), revision, envelope: new Uint8Array(envelope) };
}

export function textOf(row: Row, column: string): string {
  const value = row[column];
  // In a database whose character set is binary, text arrives as bytes.
  if (value instanceof Uint8Array) return bufferOf(value).toString();
  if (typeof value !== "string") throw wrongColumn(column, "a string");
  return value;
}

export function integerOf(row: Row | undefined, column: string): bigint {
  const value = row?.[column];
  if (typeof value === "bigint") return value;
  if (typeof value === "number" && Number.isSafeInteger(value)) return BigInt(value);
  if (typeof value === "string" && /^\d+$/.test(value)) return BigInt(value);
  throw wrongColumn(column, "an exact integer");
}

/** A server can be demoted under an open connection, so reads select this column too. */
export function primaryColumn({ isPrimary }: SqlSystem): string {
  return `CASE WHEN ${isPrimary} THEN 1 ELSE 0 END AS is_primary`;
}

/** A replica's data may be stale, so even reads refuse it. */
export function checkPrimary(row: Row | undefined): void {
  if (integerOf(row, "is_primary") !== 1n)
    throw unavailable("the server is a replica or read-only: the address must lead to the primary");
}

function wrongColumn(column: string, expected: string): BackendError {
  return pluginBug(`query must return rows as objects whose ${column} is ${expected}`);
}
