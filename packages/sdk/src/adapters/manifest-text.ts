/** Text decoding and error locations, shared by the text format readers. */

import { BackendError } from "../contract/index.ts";

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Decodes a body as UTF-8, keeping any byte order mark.
 *
 * @throws BackendError `invalid_manifest` with the location of the first invalid byte.
 */
export function decodeText(body: Uint8Array): string {
  try {
    return decoder.decode(body);
  } catch {
    const valid = body.subarray(0, validPrefixLength(body));
    // Decode in streaming mode, so that the leading bytes of the invalid character are not counted.
    const before = new TextDecoder("utf-8", { ignoreBOM: true }).decode(valid, { stream: true });
    throw invalidAt(before, before.length, "the body is not valid UTF-8");
  }
}

/**
 * Decodes a body and strips its byte order mark. Also accepts UTF-16 with a mark, which Windows
 * PowerShell writes.
 */
export function unmarkedText(body: Uint8Array): string {
  const text = decodeMarked(body);
  return text.charCodeAt(0) === 0xfeff ? text.slice(1) : text;
}

function decodeMarked(body: Uint8Array): string {
  const isLittleEndian = body[0] === 0xff && body[1] === 0xfe;
  const isBigEndian = body[0] === 0xfe && body[1] === 0xff;
  if (!isLittleEndian && !isBigEndian) return decodeText(body);
  try {
    const encoding = isLittleEndian ? "utf-16le" : "utf-16be";
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(body);
  } catch {
    throw invalidAt("", 0, "the body has a UTF-16 byte order mark but is not valid UTF-16");
  }
}

/** Creates an `invalid_manifest` error prefixed with its location: `line 3, column 5: …`. */
export function invalidAt(text: string, offset: number, problem: string): BackendError {
  return new BackendError("invalid_manifest", `${placeOf(text, offset)}: ${problem}`);
}

/** Formats a UTF-16 offset as `line 3, column 5`. Lines and code points are counted from 1. */
export function placeOf(text: string, offset: number): string {
  let line = 1;
  let lineStart = 0;
  for (let at = text.indexOf("\n"); at !== -1 && at < offset; at = text.indexOf("\n", at + 1)) {
    line++;
    lineStart = at + 1;
  }
  return `line ${line}, column ${1 + countCharacters(text, lineStart, offset)}`;
}

/**
 * Counts code points in a loop. A line can be a whole catalog, which is too long to spread into an
 * array.
 */
function countCharacters(text: string, start: number, end: number): number {
  let count = 0;
  for (let at = start; at < end; count++) at += (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
  return count;
}

/** The number of bytes validated at a time. */
const pieceLength = 65_536;

/** Returns the length of the longest prefix that is valid UTF-8. */
function validPrefixLength(bytes: Uint8Array): number {
  const inPieces = new TextDecoder("utf-8", { fatal: true });
  let piece = 0;
  try {
    for (; piece < bytes.length; piece += pieceLength)
      inPieces.decode(bytes.subarray(piece, piece + pieceLength), { stream: true });
    return bytes.length;
  } catch {
    // Back up to a character boundary: a character (up to four bytes) may start in the previous
    // piece.
    let valid = Math.max(0, piece - 4);
    while (valid > 0 && isContinuation(bytes[valid])) valid--;
    return valid + validLength(bytes.subarray(valid, piece + pieceLength));
  }
}

const isContinuation = (byte: number | undefined): boolean => byte !== undefined && byte >> 6 === 2;

/** Finds the longest valid UTF-8 prefix of a short input by binary search. */
function validLength(bytes: Uint8Array): number {
  let valid = 0;
  let limit = bytes.length;
  while (valid < limit) {
    const middle = Math.ceil((valid + limit) / 2);
    if (isValidPrefix(bytes.subarray(0, middle))) valid = middle;
    else limit = middle - 1;
  }
  return valid;
}

function isValidPrefix(bytes: Uint8Array): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes, { stream: true });
    return true;
  } catch {
    return false;
  }
}
