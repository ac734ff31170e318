/**
 * Splits a snapshot into small copies, so that a restore can yield to the event loop between them.
 */

/** A self-contained snapshot holding consecutive entries of a larger one. */
export interface SnapshotPart {
  readonly bytes: Uint8Array;
  /** The part's offset in the larger snapshot, for error messages. */
  readonly origin: number;
}

/**
 * The target size of a part. Restored entries are views of it. A buffer per entry would add about
 * 350 bytes to each, and one large buffer would stay in memory as long as any entry did.
 */
const partBytes = 64 * 1024;

// The CBOR major types that a canonical snapshot uses.
const byteString = 2;
const textString = 3;
const array = 4;

/**
 * Finds the part boundaries by reading only lengths. Each returned function copies one part.
 * Returns undefined for a non-canonical or inconsistent snapshot, which the caller must pass to the
 * general reader.
 */
export function splitSnapshot(whole: Uint8Array): (() => SnapshotPart)[] | undefined {
  let at = 0;

  /**
   * Consumes a head of this type and returns its length. For any other type it returns NaN, which
   * propagates to all later offsets.
   */
  function length(major: number): number {
    const info = (whole[at++] ?? NaN) - (major << 5);
    if (!(info >= 0 && info <= 26)) return NaN;
    if (info < 24) return info;
    let value = 0;
    for (let left = 1 << (info - 24); left > 0; left--) value = value * 256 + (whole[at++] ?? NaN);
    return value;
  }

  const count = length(array);
  const cuts = [at];
  for (let index = 0, begin = at; index < count; index++) {
    // [{ kind: text, name: text, namespace: text or null }, bytes]
    if (whole[at++] !== 0x82 || whole[at++] !== 0xa3) return undefined;
    for (let item = 0; item < 7; item++) {
      const body =
        item === 5 && whole[at] === 0xf6 ? 1 : length(item === 6 ? byteString : textString);
      at += body;
    }
    if (at - begin >= partBytes || index === count - 1) {
      cuts.push(at);
      begin = at;
    }
  }
  if (Number.isNaN(count) || at !== whole.length) return undefined;
  return cuts.slice(1).map((end, index) => () => partOf(whole, cuts[index] as number, end));
}

/**
 * Copies a range of entries plus one byte on each side. Those two bytes become the head and break
 * of an indefinite-length array.
 */
function partOf(whole: Uint8Array, start: number, end: number): SnapshotPart {
  const source = whole.subarray(start - 1, end + 1);
  const isLast = end === whole.length;
  // Allocating by copy skips zero-filling.
  const bytes = isLast ? new Uint8Array(source.length + 1) : new Uint8Array(source);
  if (isLast) bytes.set(source);
  bytes[0] = 0x9f;
  bytes[bytes.length - 1] = 0xff;
  return { bytes, origin: start - 1 };
}
