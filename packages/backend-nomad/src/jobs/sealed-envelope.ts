/**
 * Keeps an envelope that cannot be rebuilt from the job's source. It holds the whole file, and a
 * token that may only list jobs can probe any field of a job with `?filter=`. So the envelope is
 * encrypted with a key that is derived from the source: only those who may read that can open it.
 */

import { createCipheriv, createDecipheriv, createHash, randomBytes } from "node:crypto";
import { deflateSync, inflateSync } from "node:zlib";
import { decodeEnvelope } from "@engenho/sdk";
import type { Job } from "./job.ts";
import { markOf, metaKeys } from "./marks.ts";

const algorithm = "aes-256-gcm";
const nonceBytes = 12;
const tagBytes = 16;

/** Limits decompression. No envelope that the backend accepts is this large. */
const maxEnvelopeBytes = 8 * 1024 * 1024;

/** Returns the nonce, the tag and the compressed and encrypted envelope, in base64url. */
export function sealEnvelope(envelope: Uint8Array): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv(algorithm, keyOf(decodeEnvelope(envelope).payload), nonce);
  const encrypted = Buffer.concat([cipher.update(deflateSync(envelope)), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString("base64url");
}

/**
 * Returns the envelope that the job holds. It is ignored if another client has kept it while
 * submitting a different source.
 *
 * @throws Error If it is damaged.
 */
export function storedEnvelope(job: Job, source: Uint8Array): Uint8Array | undefined {
  const sealed = markOf(job)?.envelope;
  const legacy = job.Meta?.[metaKeys.legacyEnvelope];
  const compressed =
    sealed === undefined ? legacy && Buffer.from(legacy, "base64") : unseal(sealed, source);
  if (!compressed) return undefined;
  const envelope = inflate(compressed);
  return Buffer.compare(decodeEnvelope(envelope).payload, source) === 0 ? envelope : undefined;
}

/**
 * Returns what an earlier release has put into the job's `meta`, if that is this envelope. The next
 * version must keep it, or an unchanged file would restart the tasks after Nomad lost its source.
 */
export function unchangedLegacyEnvelope(job: Job, envelope: Uint8Array): string | undefined {
  const legacy = job.Meta?.[metaKeys.legacyEnvelope];
  if (legacy === undefined) return undefined;
  try {
    const held = inflate(Buffer.from(legacy, "base64"));
    return Buffer.compare(held, envelope) === 0 ? legacy : undefined;
  } catch {
    // An apply repairs a damaged one.
    return undefined;
  }
}

function inflate(compressed: Uint8Array): Uint8Array {
  return new Uint8Array(inflateSync(compressed, { maxOutputLength: maxEnvelopeBytes }));
}

/** Returns undefined if the envelope was sealed with another source. */
function unseal(sealed: string, source: Uint8Array): Buffer | undefined {
  const bytes = Buffer.from(sealed, "base64url");
  const decipher = createDecipheriv(algorithm, keyOf(source), bytes.subarray(0, nonceBytes));
  decipher.setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
  const compressed = decipher.update(bytes.subarray(nonceBytes + tagBytes));
  try {
    return Buffer.concat([compressed, decipher.final()]);
  } catch {
    return undefined;
  }
}

function keyOf(source: Uint8Array): Buffer {
  return createHash("sha256").update("engenho envelope\n").update(source).digest();
}
