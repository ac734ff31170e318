/** Finds a file's content in other files. `Buffer.includes` can take quadratic time. */

/** Returns a test of whether one of these files begins with some bytes. */
export function prefixTest(files: readonly Buffer[]): (bytes: Buffer) => boolean {
  const sorted = files.toSorted((a, b) => a.compare(b));
  return (bytes) => {
    // If any file begins with the bytes, so does the first one that does not sort before them.
    let low = 0;
    let high = sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((sorted[middle] as Buffer).compare(bytes) < 0) low = middle + 1;
      else high = middle;
    }
    return sorted[low]?.subarray(0, bytes.length).equals(bytes) === true;
  };
}

/** Whether the bytes are anywhere in one of the files, by the Knuth-Morris-Pratt algorithm. */
export function isInAny(files: readonly Buffer[], bytes: Buffer): boolean {
  // For each prefix of the bytes, the length of the longest shorter prefix that ends it.
  const borders = new Int32Array(bytes.length + 1);
  const advance = (matched: number, byte: number | undefined): number => {
    while (matched > 0 && bytes[matched] !== byte) matched = borders[matched] as number;
    return bytes[matched] === byte ? matched + 1 : 0;
  };
  for (let length = 2; length <= bytes.length; length++)
    borders[length] = advance(borders[length - 1] as number, bytes[length - 1]);
  return files.some((file) => {
    if (file.length < bytes.length) return false;
    let matched = 0;
    for (let index = 0; index < file.length && matched < bytes.length; index++)
      matched = advance(matched, file[index]);
    return matched === bytes.length;
  });
}
