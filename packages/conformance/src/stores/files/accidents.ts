/** What full disks, interrupted copies, power failures and wrong owners do to a file. */

import type { ImageEntry } from "./image.ts";

export interface Accident {
  /** To follow the file's name. */
  readonly text: string;
  /** A log ends at its first bad record, so such damage may cost it all of its records. */
  readonly hitsStart?: true;
  readonly apply: (bytes: Buffer) => Partial<ImageEntry>;
}

export const cutInHalf: Accident = {
  text: "was cut in half",
  apply: (bytes) => ({ bytes: bytes.subarray(0, middleOf(bytes)) }),
};

export const accidents: readonly Accident[] = [
  cutInHalf,
  { text: "was emptied", apply: () => ({ bytes: Buffer.alloc(0) }) },
  { text: "was made unreadable (EACCES)", apply: () => ({ mode: 0o200 }) },
  {
    text: "got junk at its end",
    apply: (bytes) => ({ bytes: Buffer.concat([bytes, Buffer.from('\0}"junk')]) }),
  },
  { text: "lost its last 3 bytes", apply: (bytes) => ({ bytes: bytes.subarray(0, -3) }) },
  {
    text: "had its second half zeroed",
    apply: (bytes) => ({ bytes: Buffer.from(bytes).fill(0, middleOf(bytes)) }),
  },
  { text: "had its middle byte garbled", apply: (bytes) => garble(bytes, middleOf(bytes)) },
  { text: "had its first byte garbled", hitsStart: true, apply: (bytes) => garble(bytes, 0) },
];

/** Ignores the zeros at the end of a file that was allocated in advance. */
function middleOf(bytes: Buffer): number {
  return (bytes.findLastIndex((byte) => byte !== 0) + 1) >> 1;
}

/** A control character, which is also invalid inside a string of a text format. */
function garble(original: Buffer, at: number): Partial<ImageEntry> {
  const bytes = Buffer.from(original);
  bytes[at] = bytes[at] === 0x1f ? 0x1e : 0x1f;
  return { bytes };
}
