/** The bytes of one object: a line with a checksum, a line of JSON, and the envelopes. */

import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { BackendError, type ResourceRef, type Revision } from "../../contract/index.ts";

/** A put, or a removal if it has no envelope. */
export interface Change {
  readonly ref: ResourceRef;
  readonly envelope?: Uint8Array | undefined;
  /** Only in a checkpoint. In a commit, it follows from the position and the id. */
  readonly revision?: Revision | undefined;
}

/** What an object says besides its changes. */
interface Header {
  /** The object's own key, which shows an object that was copied to the wrong place. */
  readonly key: string;
  /** Random, and shared by an object and its parts. */
  readonly id: string;
  /** The ids of the commits before this commit, or up to this checkpoint. The newest is last. */
  readonly history: readonly string[];
  /** How many other objects hold the changes. */
  readonly parts: number;
}

export interface StoredObject extends Header {
  readonly changes: readonly Change[];
}

/** A change in the JSON line. Without `bytes`, it is a removal. */
interface ListedChange extends ResourceRef {
  readonly bytes?: number | undefined;
  readonly revision?: Revision | undefined;
}

/** SHA-256 in hexadecimal, and a line feed. */
const checksumBytes = 65;
const lineFeed = 0x0a;

export function encodeObject({ key, id, history, parts, changes }: StoredObject): Uint8Array {
  const listed = changes.map(({ ref: { kind, namespace, name }, envelope, revision }) => ({
    kind,
    namespace,
    name,
    bytes: envelope?.length,
    revision,
  }));
  const bytes = Buffer.concat([
    Buffer.alloc(checksumBytes),
    Buffer.from(`${JSON.stringify({ key, id, history, parts, changes: listed })}\n`),
    ...changes.flatMap(({ envelope }) => (envelope === undefined ? [] : [envelope])),
  ]);
  bytes.write(checksumLineOf(bytes));
  return bytes;
}

/** @throws BackendError `corrupt`. */
export function decodeObject(key: string, stored: Uint8Array): StoredObject {
  const bytes = Buffer.from(stored.buffer, stored.byteOffset, stored.length);
  if (bytes.toString("latin1", 0, checksumBytes) !== checksumLineOf(bytes))
    throw corruptObject(key, "does not match its checksum");
  let offset = bytes.indexOf(lineFeed, checksumBytes) + 1;
  const header = parseHeader(bytes.toString("utf8", checksumBytes, offset));
  if (header === undefined) throw corruptObject(key, "has an invalid header");
  if (header.key !== key) throw corruptObject(key, "is a copy of another object");
  const changes = header.changes.map(
    ({ kind, namespace, name, bytes: length, revision }): Change => {
      const ref = namespace === undefined ? { kind, name } : { kind, name, namespace };
      if (length === undefined) return { ref };
      offset += length;
      // Copy it: a view would keep the whole object in memory.
      return { ref, envelope: new Uint8Array(bytes.subarray(offset - length, offset)), revision };
    },
  );
  if (offset !== bytes.length) throw corruptObject(key, "is not as long as its header says");
  return { ...header, changes };
}

/**
 * An upper bound for the bytes that a change adds to an object. JSON needs up to six for a
 * character.
 */
export function sizeOf({ ref: { kind, namespace = "", name }, envelope }: Change): number {
  return 128 + 6 * (kind.length + namespace.length + name.length) + (envelope?.length ?? 0);
}

export function corruptObject(key: string, problem: string): BackendError {
  const advice = "put it back from a backup, or restore a snapshot into a new store";
  return new BackendError("corrupt", `the object ${key} ${problem}: ${advice}`);
}

function checksumLineOf(bytes: Uint8Array): string {
  return `${createHash("sha256").update(bytes.subarray(checksumBytes)).digest("hex")}\n`;
}

function parseHeader(line: string): (Header & { changes: readonly ListedChange[] }) | undefined {
  try {
    const header = JSON.parse(line);
    const isValid =
      isText(header.id) &&
      isCount(header.parts) &&
      header.history.every(isText) &&
      header.changes.every(isListedChange);
    return isValid ? header : undefined;
  } catch {
    return undefined;
  }
}

function isListedChange({
  kind,
  name,
  namespace = "",
  bytes = 0,
  revision = "",
}: Record<string, unknown>): boolean {
  return [kind, name, namespace, revision].every(isText) && isCount(bytes);
}

function isText(value: unknown): boolean {
  return typeof value === "string";
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
