/**
 * Cuts large base64 values out of an envelope, and puts them back from the object's own fields.
 * Keys, certificates and archives do not compress, so a second copy of them would not fit into an
 * annotation.
 */

import { createHash } from "node:crypto";
import type { KubeObject } from "./kube-object.ts";
import { type Mapping, mappingAt } from "./mapping.ts";

/** One value that was cut out. */
interface Cut {
  readonly field: string;
  readonly key: string;
  /** Where the value began in the whole envelope. */
  readonly offset: number;
  readonly length: number;
  readonly sha256: string;
}

/** Shorter values cost less than the record of their cut. */
const minCutLength = 256;

/** One line of JSON that lists the cuts, followed by the rest of the envelope. */
export function cutSharedValues(envelope: Uint8Array, manifest: Mapping): Buffer {
  const whole = Buffer.from(envelope.buffer, envelope.byteOffset, envelope.length);
  const cuts: Cut[] = [];
  const pieces: Buffer[] = [];
  let position = 0;
  // A manifest's keys are in the order of its text, so each search can start where the last value
  // ended.
  for (const field of manifest.keys()) {
    if (field !== "data" && field !== "binaryData") continue;
    for (const [key, value] of mappingAt(manifest, field)) {
      if (typeof value !== "string" || value.length < minCutLength || !isCanonical(value)) continue;
      const offset = whole.indexOf(value, position);
      if (offset === -1) continue;
      cuts.push({ field, key, offset, length: value.length, sha256: digestOf(value) });
      pieces.push(whole.subarray(position, offset));
      position = offset + value.length;
    }
  }
  return Buffer.concat([
    Buffer.from(`${JSON.stringify(cuts)}\n`),
    ...pieces,
    whole.subarray(position),
  ]);
}

/**
 * The whole envelope. A value that another client has changed is replaced by a filler. The object
 * then differs from the manifest, so readers get its edited form and never see the filler.
 *
 * @throws Error if the bytes were not made by `cutSharedValues`.
 */
export function restoreSharedValues(bytes: Buffer, object: KubeObject, maxLength: number): Buffer {
  const lineEnd = bytes.indexOf("\n");
  const cuts = JSON.parse(bytes.toString("utf8", 0, lineEnd)) as readonly Cut[];
  const pieces: Buffer[] = [];
  let rest = bytes.subarray(lineEnd + 1);
  let position = 0;
  for (const { field, key, offset, length, sha256 } of cuts) {
    if (!(offset >= position && length > 0 && offset + length <= maxLength))
      throw new Error("it has an invalid offset");
    const live = (object[field] as Readonly<Record<string, unknown>> | undefined)?.[key];
    const isUnchanged = typeof live === "string" && digestOf(live) === sha256;
    pieces.push(rest.subarray(0, offset - position));
    // A hyphen is not valid base64, so a Secret's live value can never equal the filler.
    pieces.push(isUnchanged ? Buffer.from(live) : Buffer.alloc(length, "x-"));
    rest = rest.subarray(offset - position);
    position = offset + length;
  }
  return Buffer.concat([...pieces, rest]);
}

/**
 * The server decodes and re-encodes a Secret's values, so only canonical base64 comes back
 * unchanged.
 */
function isCanonical(value: string): boolean {
  return Buffer.from(value, "base64").toString("base64") === value;
}

function digestOf(value: string): string {
  return createHash("sha256").update(value).digest("base64");
}
