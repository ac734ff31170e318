/** Copies a snapshot as many small ones, which can be read with pauses between them. */

/** A snapshot of its own, with some entries of a larger one. */
export interface SnapshotPart {
  readonly bytes: Uint8Array;
  /** Where it lay in the larger one, for the offsets in errors. */
  readonly origin: number;
}

/** Several dozen entries: a buffer for each would cost more than the kilobyte in it, and a large one would stay for one entry's sake. */
const partBytes = 64 * 1024;

/** The major types of CBOR that the usual spelling has. */
const [byteString, textString, array] = [2, 3, 4];

/**
 * Looks at lengths only; each part is copied when its function is called. Undefined for any other spelling than the one that is
 * written, and where the lengths do not add up: the reader takes the one and says what is wrong with the other.
 */
export function splitSnapshot(whole: Uint8Array): (() => SnapshotPart)[] | undefined {
  let at = 0;

  /** Steps over a head of this type and gives its length; NaN for any other, which makes every later offset NaN. */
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
    if (at - begin >= partBytes || index === count - 1) cuts.push((begin = at));
  }
  if (Number.isNaN(count) || at !== whole.length) return undefined;
  return cuts.slice(1).map((end, index) => () => partOf(whole, cuts[index] as number, end));
}

/** These entries in an array of indefinite length, whose head and break take the places of the bytes around them. */
function partOf(whole: Uint8Array, start: number, end: number): SnapshotPart {
  const source = whole.subarray(start - 1, end + 1);
  const isLast = end === whole.length;
  // Memory that is made as a copy is not filled with zeros first.
  const bytes = isLast ? new Uint8Array(source.length + 1) : new Uint8Array(source);
  if (isLast) bytes.set(source);
  bytes[0] = 0x9f;
  bytes[bytes.length - 1] = 0xff;
  return { bytes, origin: start - 1 };
}
