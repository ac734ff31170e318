/** The binary format of journal segments: a header followed by checksummed records. */

import { randomBytes } from "node:crypto";
import { crc32 } from "node:zlib";
import type { Change } from "../commit/commit-batch.ts";
import { isTreePath } from "../internal-directories.ts";

/*
 * Segment: title, an 8-byte mark, CRC-32 of both, then records.
 * Record:  frame, body.
 * Frame:   the mark, CRC-32 of the rest of the record, offset at which the record's append began,
 *          body length.
 * Body:    header length, header as JSON, file content.
 * Numbers are 32-bit big-endian.
 *
 * An append starts only after the previous one is durable. An unreadable record is therefore a torn
 * write if no later append follows it, and corruption otherwise. The mark is random so that file
 * content cannot imitate a record.
 */
const title = Buffer.from("engenho journal 1\n");
const markLength = 8;
const headerLength = title.length + markLength + 4;
const frameLength = markLength + 12;

/** The JSON header of a record. */
interface Header {
  /** The path to write. Absent if the change only removes files. */
  readonly put?: string;
  /** The file's mtime in microseconds. */
  readonly modified?: number;
  readonly removes: readonly string[];
}

/** A change, ready to be encoded. */
export interface JournalRecord {
  /** The header as JSON. */
  readonly header: string;
  /** The file content. */
  readonly bytes: Uint8Array;
  /** The encoded size of the record in bytes. */
  readonly size: number;
}

/** Returns the mark and the header bytes for a new segment. */
export function beginSegment(mark: Uint8Array = randomBytes(markLength)): {
  readonly mark: Uint8Array;
  readonly header: Uint8Array;
} {
  const header = Buffer.concat([title, mark, Buffer.alloc(4)]);
  const end = headerLength - 4;
  header.writeUInt32BE(crc32(header.subarray(0, end)), end);
  return { mark, header };
}

const noBytes = new Uint8Array();

/** Builds the record for a change. */
export function recordOf({ put, removes }: Change): JournalRecord {
  const content: Header =
    put === undefined
      ? { removes }
      : {
          put: put.path,
          ...(put.modified === undefined ? {} : { modified: put.modified }),
          removes,
        };
  const header = JSON.stringify(content);
  const bytes = put?.bytes ?? noBytes;
  return { header, bytes, size: frameLength + 4 + Buffer.byteLength(header) + bytes.length };
}

/**
 * Encodes one append into a new, transferable buffer.
 *
 * @param mark The segment's mark, which starts each record.
 * @param began The offset of the append in the segment.
 */
export function encodeAppend(
  records: readonly JournalRecord[],
  mark: Uint8Array,
  began: number,
): Uint8Array<ArrayBuffer> {
  const buffer = new ArrayBuffer(records.reduce((sum, { size }) => sum + size, 0));
  const append = Buffer.from(buffer);
  let at = 0;
  for (const { header, bytes, size } of records) {
    const end = at + size;
    append.set(mark, at);
    append.writeUInt32BE(began, at + markLength + 4);
    append.writeUInt32BE(size - frameLength, at + markLength + 8);
    append.writeUInt32BE(size - frameLength - 4 - bytes.length, at + frameLength);
    append.write(header, at + frameLength + 4);
    append.set(bytes, end - bytes.length);
    append.writeUInt32BE(crc32(append.subarray(at + markLength + 4, end)), at + markLength);
    at = end;
  }
  return append;
}

/** The result of decoding a segment. */
export interface DecodedSegment {
  /** The changes in order, up to the first unreadable record. */
  readonly changes: readonly Change[];
  /** The offset of the first unreadable record, if any. */
  readonly brokenAt: number | undefined;
  /**
   * Whether the unreadable record belongs to the last append, which may never have been
   * acknowledged.
   */
  readonly isTorn: boolean;
}

/** Decodes a segment. */
export function decodeSegment(segment: Uint8Array): DecodedSegment {
  const decoding = decodingSegment(segment);
  for (let step = decoding.next(); ; step = decoding.next()) if (step.done) return step.value;
}

/**
 * Decodes a segment and yields after each record, because a segment may hold hundreds of thousands.
 */
export function* decodingSegment(segment: Uint8Array): Generator<undefined, DecodedSegment> {
  const bytes = Buffer.from(segment.buffer, segment.byteOffset, segment.byteLength);
  const mark = readMark(bytes);
  // Nothing is appended until the header is durable, so a bad header followed by data is
  // corruption.
  if (mark === undefined) return { changes: [], brokenAt: 0, isTorn: bytes.length <= headerLength };
  const changes: Change[] = [];
  let began = headerLength;
  let at = headerLength;
  while (at < bytes.length) {
    const record = readRecord(bytes, mark, at);
    if (record === undefined)
      return { changes, brokenAt: at, isTorn: !hasLaterAppend(bytes, mark, at) };
    const change = decodeBody(record.body);
    const isInPlace = record.began === at || record.began === began;
    if (change === undefined || !isInPlace) return { changes, brokenAt: at, isTorn: false };
    changes.push(change);
    yield;
    began = record.began;
    at = record.end;
  }
  return { changes, brokenAt: undefined, isTorn: false };
}

function readMark(bytes: Buffer): Uint8Array | undefined {
  const mark = bytes.subarray(title.length, title.length + markLength);
  if (mark.length < markLength) return undefined;
  const { header } = beginSegment(mark);
  return bytes.subarray(0, headerLength).equals(header) ? mark : undefined;
}

/** Reads the record at an offset. Returns undefined if it is incomplete or fails its checksum. */
function readRecord(
  bytes: Buffer,
  mark: Uint8Array,
  at: number,
): { readonly body: Buffer; readonly began: number; readonly end: number } | undefined {
  if (at + frameLength > bytes.length) return undefined;
  if (!bytes.subarray(at, at + markLength).equals(mark)) return undefined;
  const end = at + frameLength + bytes.readUInt32BE(at + markLength + 8);
  if (end > bytes.length || end < at + frameLength + 4) return undefined;
  const checked = bytes.subarray(at + markLength + 4, end);
  if (crc32(checked) !== bytes.readUInt32BE(at + markLength)) return undefined;
  const began = bytes.readUInt32BE(at + markLength + 4);
  return { body: bytes.subarray(at + frameLength, end), began, end };
}

/**
 * Whether another append starts after an offset, which proves that the bytes at that offset were
 * durable.
 */
function hasLaterAppend(bytes: Buffer, mark: Uint8Array, place: number): boolean {
  for (let at = bytes.indexOf(mark, place + 1); at >= 0; at = bytes.indexOf(mark, at + 1)) {
    if (at + frameLength > bytes.length) return false;
    const began = bytes.readUInt32BE(at + markLength + 4);
    if (began > place && began <= at) return true;
  }
  return false;
}

function decodeBody(body: Buffer): Change | undefined {
  const length = body.readUInt32BE(0);
  if (4 + length > body.length) return undefined;
  let header: Partial<Header>;
  try {
    header = JSON.parse(body.toString("utf8", 4, 4 + length)) as Partial<Header>;
  } catch {
    return undefined;
  }
  const { put: path, modified, removes } = header;
  if (!Array.isArray(removes) || !removes.every(isTreePath)) return undefined;
  if (path === undefined) return { removes };
  if (!isTreePath(path)) return undefined;
  const bytes = new Uint8Array(body.subarray(4 + length));
  return {
    put: { path, bytes, ...(typeof modified === "number" ? { modified } : {}) },
    removes,
  };
}
