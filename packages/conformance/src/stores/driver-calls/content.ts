/** What the record keeps of an envelope or object. */

import { types } from "node:util";
import { crc32 } from "node:zlib";

/** Bytes as they were during a call. */
export interface Content {
  /** The length and a checksum, or the type of a value that is not bytes. */
  readonly id: string;
  readonly length?: number;
  /** Not a copy, so the author's code may have changed them since. Missing if they are large. */
  readonly bytes?: Uint8Array;
}

const keptBytes = 128 * 1024;

export function contentOf(value: unknown): Content {
  if (!types.isUint8Array(value)) return { id: describeType(value) };
  const { length } = value;
  const id = `${length}:${length === 0 ? 0 : crc32(value)}`;
  return length > keptBytes ? { id, length } : { id, length, bytes: value };
}

/** Whether the bytes were overwritten after the call. */
export function wasModified({ id, bytes }: Content): boolean {
  return bytes !== undefined && contentOf(bytes).id !== id;
}

function describeType(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  return `a value of type ${Object.prototype.toString.call(value).slice("[object ".length, -1)}`;
}
