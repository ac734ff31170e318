/**
 * The value of a resource key: a version byte (1), a 16-byte operation id, and the envelope. The id
 * lets a writer recognise its own write after a lost response.
 */

/** The unique id of a write. */
export type OperationId = Uint8Array;

const VERSION = 1;
const version: Uint8Array = Uint8Array.of(VERSION);
const ID_BYTES = 16;
const HEADER_BYTES = 1 + ID_BYTES;

/**
 * The id's first bytes are a counter, and the rest is random per process. That is faster than fresh
 * random bytes.
 */
const COUNT_BYTES = 6;
const random: Uint8Array = crypto.getRandomValues(new Uint8Array(ID_BYTES));
let count = 0;

export function newOperationId(): OperationId {
  const id = random.slice();
  let rest = count++;
  for (let i = 0; i < COUNT_BYTES; i++) {
    id[i] = rest % 256;
    rest = Math.floor(rest / 256);
  }
  return id;
}

/** Encodes a value as chunks, without copying the envelope. */
export function writeValue(operation: OperationId, envelope: Uint8Array): readonly Uint8Array[] {
  return [version, operation, envelope];
}

/**
 * A view of the envelope in a value, or undefined if {@link writeValue} did not produce the value.
 */
export function envelopeIn(value: Uint8Array): Uint8Array | undefined {
  if (value[0] !== VERSION || value.length < HEADER_BYTES) return undefined;
  return value.subarray(HEADER_BYTES);
}

/** Whether a value was written by this operation. */
export function isBy(operation: OperationId, value: Uint8Array): boolean {
  return value.length >= HEADER_BYTES && operation.every((byte, i) => value[i + 1] === byte);
}
