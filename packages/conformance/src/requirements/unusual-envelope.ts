/** A valid envelope in an unusual encoding. */

import { decodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { CborEncoder } from "../checks/fixtures/cbor-encodings.ts";
import { fixturesOf, type Manifest } from "../checks/fixtures/fixtures.ts";

const plain = new CborEncoder();
const long = new CborEncoder({ long: true });

/**
 * A well-formed native body with indefinite and oversized lengths, unsorted keys and unknown keys.
 */
export function unusualEnvelope(backend: StoreBackend): Manifest {
  const fixtures = fixturesOf(backend);
  const kind = fixtures.kindIn("native") ?? fixtures.kind;
  const manifest = fixtures.manifest({ name: "unusual", kind, format: "native" });
  const { ref, format, payload } = decodeEnvelope(manifest.body);
  const body = plain.indefiniteMap([
    ["zz", plain.nothing()],
    ["ref", long.reference(ref)],
    ["note", plain.indefiniteArray([long.text("a"), plain.map([])])],
    ...(format === undefined ? [] : [["format", long.text(format)] as const]),
    ["payload", plain.chunkedBytes(payload)],
  ]);
  return { ...manifest, body };
}
