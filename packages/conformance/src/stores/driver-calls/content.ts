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
  /** For large bytes, the checksum up to the end of each block. It locates a difference. */
  readonly checksums?: readonly number[];
}

const keptBytes = 128 * 1024;
export const blockBytes: number = 32 * 1024;

export function contentOf(value: unknown): Content {
  if (!types.isUint8Array(value)) return { id: describeType(value) };
  const { length } = value;
  if (length <= keptBytes)
    return { id: `${length}:${length && crc32(value)}`, length, bytes: value };
  const checksums: number[] = [];
  for (let start = 0; start < length; start += blockBytes)
    checksums.push(crc32(value.subarray(start, start + blockBytes), checksums.at(-1)));
  return { id: `${length}:${checksums.at(-1)}`, length, checksums };
}

/** Whether the bytes were overwritten after the call. */
export function wasModified({ id, bytes }: Content): boolean {
  return bytes !== undefined && contentOf(bytes).id !== id;
}

function describeType(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  return `a value of type ${Object.prototype.toString.call(value).slice("[object ".length, -1)}`;
}
