/** Splits a program's stdout into JSON-RPC messages, one on each line. */

import { maskValues } from "../plugin/secret-values.ts";
import { isUtf8 } from "node:buffer";
import { ProtocolError } from "./protocol-error.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

/** Well above the largest entry, which is about 43 MiB in base64, plus a full page. */
const MAX_LINE_BYTES = 128 * 1024 * 1024;

const NEWLINE = 0x0a;
const BYTE_ORDER_MARK = /^\ufeff/;

export class MessageReader {
  readonly #maxLineBytes: number;
  /** The parts of the line that has not ended yet. */
  #parts: Buffer[] = [];
  #length = 0;

  constructor(maxLineBytes: number = MAX_LINE_BYTES) {
    this.#maxLineBytes = maxLineBytes;
  }

  /** Whether bytes have arrived that no line break has followed yet. */
  get hasPartialLine(): boolean {
    return this.#length > 0;
  }

  /**
   * Yields the messages that this chunk completes. Blank lines are skipped.
   *
   * @throws ProtocolError For a line that is too long or is not a JSON object.
   */
  *read(chunk: Buffer): Generator<JsonObject> {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end !== -1; end = chunk.indexOf(NEWLINE, start)) {
      this.#append(chunk.subarray(start, end));
      start = end + 1;
      const message = parseLine(this.#takeLine());
      if (message !== undefined) yield message;
    }
    this.#append(chunk.subarray(start));
  }

  #append(part: Buffer): void {
    if (part.length === 0) return;
    this.#length += part.length;
    if (this.#length > this.#maxLineBytes) {
      const limit = `${this.#maxLineBytes / 2 ** 20} MiB`;
      throw new ProtocolError(`sent a line longer than ${limit}: end each page at about 4 MB`);
    }
    this.#parts.push(part);
  }

  #takeLine(): Buffer {
    const [first] = this.#parts;
    const line = this.#parts.length === 1 && first ? first : Buffer.concat(this.#parts);
    this.#parts = [];
    this.#length = 0;
    return line;
  }
}

export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function parseLine(line: Buffer): JsonObject | undefined {
  if (!isUtf8(line))
    throw new ProtocolError("sent a line that is not UTF-8: set the encoding of stdout");
  const text = line.toString().replace(BYTE_ORDER_MARK, "").trim();
  if (text === "") return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // Reported below. The parser's own message would quote the line, which may hold a manifest.
  }
  if (isJsonObject(value)) return value;
  throw new ProtocolError(
    `printed a line on stdout that is not a JSON object (it starts with ${JSON.stringify(startOf(text))}): write logs to stderr, and each response on one line`,
  );
}

/** A program may print its address, and a part of a password could not be masked later. */
function startOf(line: string): string {
  const start = maskValues(line).slice(0, 20);
  return /[@=]/.test(line) ? start.replace(/(?<=[:=]).+/s, "…") : start;
}
