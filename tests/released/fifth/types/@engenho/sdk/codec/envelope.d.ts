/** The native form of one resource: CBOR `{ref, format?, payload}`. */
import type { ResourceFormat, ResourceRef } from "../contract/index.ts";
/** A resource's body together with its reference. This is the unit of storage and transfer. */
export interface Envelope {
    /** The resource that the payload belongs to. */
    readonly ref: ResourceRef;
    /** The payload's format. If it is missing, `detectFormat` can work it out. */
    readonly format?: ResourceFormat;
    /** The body, byte for byte as it was applied. */
    readonly payload: Uint8Array;
}
/**
 * Encodes an envelope as deterministic CBOR.
 *
 * @example
 * encodeEnvelope({ ref: { kind: "Pod", name: "nginx" }, format: "yaml", payload });
 */
export declare function encodeEnvelope({ ref, format, payload }: Envelope): Uint8Array;
/**
 * Decodes an envelope in any well-formed CBOR encoding. The payload may be a view of `bytes`. The
 * reference is not validated; use `checkReference` for that.
 *
 * @throws BackendError `corrupt`, with the byte offset if it is known.
 */
export declare function decodeEnvelope(bytes: Uint8Array): Envelope;
//# sourceMappingURL=envelope.d.ts.map