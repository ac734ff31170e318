/** Formats bytes so that they can be read and pasted into a test. */

/** Formats UTF-8 as a string literal and other bytes as hex. Truncates long input. */
export function showBytes(bytes: Uint8Array): string {
  const buffer = Buffer.from(bytes.subarray(0, 2_000));
  const text = buffer.toString("utf8");
  const isText = Buffer.from(text).equals(buffer) && !/[^\P{Cc}\t\r\n]/u.test(text);
  const shown = isText ? JSON.stringify(text) : `hex ${buffer.toString("hex")}`;
  return bytes.length > buffer.length ? `${shown}… (${bytes.length} bytes)` : shown;
}
