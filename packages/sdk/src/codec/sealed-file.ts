/**
 * The sealed file format: a magic line, the payload's length, its BLAKE3-256 hash, and the payload.
 */

import { blake3 } from "@noble/hashes/blake3.js";
import { CatalogSnapshotError } from "./catalog-snapshot-error.ts";

/**
 * The types of sealed file. Each has its own magic line, so one is never mistaken for the other.
 */
export type SealedContent = "catalog" | "backend";

/** The bytes before the payload: magic, u64 little-endian, hash. */
const headerLength = 68;

const magicLength = 28;
const hashOffset = 36;

const contents: Readonly<
  Record<SealedContent, { readonly line: string; readonly reader: string }>
> = {
  catalog: { line: "engenho-catalog-snapshot v1\n", reader: "CatalogSnapshot.loadFrom" },
  backend: { line: "engenho-backend-snapshot v1\n", reader: "loadSnapshot" },
};

/** Wraps a payload in a sealed file. */
export function seal(content: SealedContent, payload: Uint8Array): Uint8Array {
  const sealed = new Uint8Array(headerLength + payload.length);
  sealed.set(magicOf(content));
  new DataView(sealed.buffer).setBigUint64(magicLength, BigInt(payload.length), true);
  sealed.set(blake3(payload), hashOffset);
  sealed.set(payload, headerLength);
  return sealed;
}

/**
 * Verifies a sealed file and returns its payload as a view of `sealed`. Checks the magic, the
 * length, the hash and trailing bytes, in that order.
 *
 * @throws CatalogSnapshotError `bad_magic`, `truncated`, `hash_mismatch`, or `decode` for trailing
 *   bytes.
 */
export function unseal(content: SealedContent, sealed: Uint8Array): Uint8Array {
  checkMagic(content, sealed);
  if (sealed.length < headerLength) {
    const found = `ends after ${sealed.length} bytes`;
    throw new CatalogSnapshotError("truncated", `the file ${found}, within its header`);
  }
  const header = new DataView(sealed.buffer, sealed.byteOffset, headerLength);
  const announced = header.getBigUint64(magicLength, true);
  const rest = sealed.subarray(headerLength);
  if (announced > rest.length) {
    const found = `the file holds ${rest.length} bytes of payload`;
    throw new CatalogSnapshotError("truncated", `${found}, but its header declares ${announced}`);
  }
  const payload = rest.subarray(0, Number(announced));
  const expected = sealed.subarray(hashOffset, headerLength);
  if (!startsWith(blake3(payload), expected)) {
    throw new CatalogSnapshotError(
      "hash_mismatch",
      "the payload does not match its hash: the file is corrupt",
    );
  }
  if (payload.length < rest.length) {
    // The hash does not cover trailing bytes, so reject them. The Rust implementation ignores them.
    const surplus = rest.length - payload.length;
    throw new CatalogSnapshotError("decode", `${surplus} bytes follow the payload`);
  }
  return payload;
}

/** What a file's magic line says that it holds, whatever the version. */
export function sealedContentOf(file: Uint8Array): SealedContent | undefined {
  const candidates: readonly SealedContent[] = ["backend", "catalog"];
  return candidates.find((content) => startsWith(file, magicOf(content).subarray(0, -2)));
}

/** Everything after the header, without any check. */
export function unverifiedPayload(sealed: Uint8Array): Uint8Array {
  return sealed.subarray(headerLength);
}

/** A file that ends partway through the correct magic passes here and is reported as truncated. */
function checkMagic(content: SealedContent, sealed: Uint8Array): void {
  const magic = magicOf(content);
  if (startsWith(magic, sealed.subarray(0, magicLength))) return;
  throw new CatalogSnapshotError("bad_magic", foreignFile(content, sealed));
}

function foreignFile(wanted: SealedContent, sealed: Uint8Array): string {
  const other = wanted === "catalog" ? "backend" : "catalog";
  if (startsWith(sealed, magicOf(other))) {
    return `this is a ${other} snapshot, not a ${wanted} snapshot: read it with ${contents[other].reader}`;
  }
  if (startsWith(sealed, magicOf(wanted).subarray(0, -2))) {
    return `this ${wanted} snapshot has an unsupported version: only version 1 can be read`;
  }
  return `this is not a ${wanted} snapshot: it does not begin with its magic line`;
}

function magicOf(content: SealedContent): Uint8Array {
  return new TextEncoder().encode(contents[content].line);
}

function startsWith(bytes: Uint8Array, start: Uint8Array): boolean {
  return start.length <= bytes.length && start.every((byte, at) => byte === bytes[at]);
}
