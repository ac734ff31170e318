/** Manifests as large as a backend claims to take, and larger. */

import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { fixturesOf, type Manifest, nativeManifest } from "./fixtures.ts";
import { formatsOf, maxBodyBytesOf, namedKinds } from "./kind-claims.ts";

/** Above this a body at the limit is not worth its memory, and only that much is tried. In bytes. */
export const largestTriedBody: number = 32 * 1024 * 1024;

/** A manifest of exactly as many bytes as the backend claims to take, or of {@link largestTriedBody}. */
export function largestManifest(backend: StoreBackend): Manifest {
  return manifestAtLimit(backend, "large", 0);
}

/** A manifest of one byte more. */
export function tooLargeManifest(backend: StoreBackend): Manifest {
  return manifestAtLimit(backend, "too-large", 1);
}

/** By its payload, where the backend takes envelopes of anything; else by a value with so many more letters. */
function manifestAtLimit(backend: StoreBackend, name: string, more: number): Manifest {
  const { capabilities } = backend;
  const fixtures = fixturesOf(backend);
  const ref = fixtures.ref(name);
  const size = Math.min(maxBodyBytesOf(capabilities, ref.kind), largestTriedBody);
  if (!fixtures.isBrought && formatsOf(capabilities, ref.kind).includes("native"))
    return nativeManifest(ref, Buffer.alloc(size + more, "\u00e9")); // of two bytes each: bytes count, not letters
  const length = longestValue(backend, name, size) + more;
  return fixtures.manifestOf(ref, { value: "a".repeat(length) });
}

/** How many letters a value has room for in a body of so many bytes. */
export function longestValue(backend: StoreBackend, name: string, size: number): number {
  const sizeWith = (length: number): number =>
    fixturesOf(backend).manifest({ name, value: "a".repeat(length) }).body.length;
  // A subject may write more than a byte for each: in base64 these letters fill whole groups.
  const letters = 1_200;
  const shortest = sizeWith(1);
  const bytesEach = (sizeWith(1 + letters) - shortest) / letters;
  let length = 1 + Math.floor((size - shortest) / bytesEach);
  while (sizeWith(length) > size) length--;
  return length;
}

/** A reference of each of the first kinds that have a limit of their own. */
export function limitedKinds(backend: StoreBackend): { ref: ResourceRef; limit: number }[] {
  const [{ kinds }, fixtures] = [backend.capabilities, fixturesOf(backend)];
  return (kinds === "any" ? [] : namedKinds(kinds))
    .filter((domain) => fixtures.canWrite(domain))
    .map(({ kind, scope, maxBodyBytes: limit = Infinity }) => ({
      ref: fixtures.ref("offender", scope === "cluster" ? null : "default", kind),
      limit,
    }))
    .filter(({ limit }) => limit <= largestTriedBody)
    .slice(0, 4);
}
