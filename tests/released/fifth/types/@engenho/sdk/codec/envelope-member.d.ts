/**
 * Extra members of an envelope. Backends store them with the resource and do not interpret them.
 */
import type { Envelope } from "./envelope.ts";
/**
 * Encodes an envelope with one more member, a byte string. The payload comes last.
 *
 * @param name Four or five ASCII letters, which deterministic CBOR sorts between `ref` and
 *   `format`.
 */
export declare function encodeEnvelopeWithMember({ ref, format, payload }: Envelope, name: string, value: Uint8Array): Uint8Array;
/**
 * Returns an extra member of an envelope, or undefined if it has none of that name.
 *
 * @throws BackendError `corrupt`, also if the member is not a byte string.
 */
export declare function readEnvelopeMember(envelope: Uint8Array, name: string): Uint8Array | undefined;
//# sourceMappingURL=envelope-member.d.ts.map