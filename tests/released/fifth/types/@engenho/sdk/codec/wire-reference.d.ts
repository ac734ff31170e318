/** The CBOR encoding of a reference in envelopes and snapshots: `{kind, name, namespace|null}`. */
import { type ResourceRef } from "../contract/index.ts";
import type { CborReader } from "./cbor-reader.ts";
import { type WireValue } from "./cbor-writer.ts";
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
export declare function wireReference({ kind, name, namespace }: ResourceRef): WireValue;
/**
 * Reads a reference, ignoring unknown keys. A missing or empty namespace means no namespace: the
 * Rust implementation writes an empty one for `namespace: ""`. Strings equal to those of `likely`
 * are reused.
 */
export declare function readWireReference(reader: CborReader, likely?: ResourceRef): ResourceRef;
/**
 * Reads a reference. If its bytes match those of `likely`, returns `likely.ref` without decoding.
 */
export declare function readRepeatedReference(reader: CborReader, likely: EncodedReference | undefined): ResourceRef;
//# sourceMappingURL=wire-reference.d.ts.map