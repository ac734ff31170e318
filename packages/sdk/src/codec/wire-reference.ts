/** The CBOR encoding of a reference in envelopes and snapshots: `{kind, name, namespace|null}`. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import type { CborReader } from "./cbor-reader.ts";
import { encodeText, type WireValue } from "./cbor-writer.ts";

/** A reference and the byte range that it was decoded from. */
export interface EncodedReference {
  readonly ref: ResourceRef;
  readonly source: Uint8Array;
  readonly start: number;
  readonly end: number;
}

/**
 * Prepares a reference for encoding: keys in deterministic order, and lone surrogates replaced
 * because UTF-8 cannot hold them.
 */
export function wireReference({ kind, name, namespace }: ResourceRef): WireValue {
  return {
    kind: kind.toWellFormed(),
    name: name.toWellFormed(),
    namespace: namespace === undefined ? null : namespace.toWellFormed(),
  };
}

/**
 * Reads a reference, ignoring unknown keys. A missing or empty namespace means no namespace: the
 * Rust implementation writes an empty one for `namespace: ""`. Strings equal to those of `likely`
 * are reused.
 */
export function readWireReference(reader: CborReader, likely?: ResourceRef): ResourceRef {
  return readCanonical(reader, likely) ?? readAny(reader);
}

/**
 * Reads a reference. If its bytes match those of `likely`, returns `likely.ref` without decoding.
 */
export function readRepeatedReference(
  reader: CborReader,
  likely: EncodedReference | undefined,
): ResourceRef {
  if (likely !== undefined && reader.skipIf(likely.source, likely.start, likely.end))
    return likely.ref;
  return readWireReference(reader);
}

/**
 * The fast path for the canonical encoding. For any other, consumes nothing and returns undefined.
 */
function readCanonical(
  reader: CborReader,
  likely: ResourceRef | undefined,
): ResourceRef | undefined {
  const start = reader.offset;
  if (reader.skipIf(startWithKind)) {
    const kind = reader.readText("ref.kind", likely?.kind);
    if (reader.skipIf(nameKey)) {
      const name = reader.readText("ref.name");
      if (reader.skipIf(namespaceKey)) {
        const namespace = reader.readTextOrNull("ref.namespace", likely?.namespace);
        return reference(kind, name, namespace);
      }
    }
  }
  reader.offset = start;
  return undefined;
}

const startWithKind = Uint8Array.of(0xa3, ...encodeText("kind"));
const nameKey = encodeText("name");
const namespaceKey = encodeText("namespace");

function readAny(reader: CborReader): ResourceRef {
  let kind: string | undefined;
  let name: string | undefined;
  let namespace: string | null = null;
  reader.readMap("ref", (key) => {
    if (key === "kind") kind = reader.readText("ref.kind");
    else if (key === "name") name = reader.readText("ref.name");
    else if (key === "namespace") namespace = reader.readTextOrNull("ref.namespace");
    else reader.skipValue();
  });
  if (kind === undefined) throw new BackendError("corrupt", "ref has no kind");
  if (name === undefined) throw new BackendError("corrupt", "ref has no name");
  return reference(kind, name, namespace);
}

function reference(kind: string, name: string, namespace: string | null): ResourceRef {
  return namespace === null || namespace === "" ? { kind, name } : { kind, name, namespace };
}
