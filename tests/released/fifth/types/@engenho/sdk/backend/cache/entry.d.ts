/** One resource as the cache holds it. */
import { type ResourceFormat, type ResourceRef, type Revision } from "../../contract/index.ts";
import type { EncodedReference } from "../../codec/wire-reference.ts";
/**
 * A change creates a new entry, so lists and replays can share entries. A store may have hundreds
 * of thousands, and each Uint8Array costs memory, so an entry holds one array and the payload's
 * offset in it.
 */
export interface Entry extends Draft {
    readonly revision: Revision;
    /** Cached on first read. Formatting it each time would be a fifth of the cost of a read. */
    position?: string;
}
/** An entry that has no revision yet. */
export interface Draft {
    readonly ref: ResourceRef;
    readonly envelope: Uint8Array;
    /** The payload's format, if the envelope declares one. */
    readonly format: ResourceFormat | undefined;
    /** The payload's offset in the envelope, or -1 if it is not contiguous there. */
    readonly payloadStart: number;
    readonly payloadLength: number;
}
/** Combines a draft and a revision. */
export declare function entryOf(draft: Draft, revision: Revision): Entry;
/** Returns the payload: a view of the envelope if it is contiguous there, and otherwise a copy. */
export declare function payloadOf(draft: Draft): Uint8Array;
/** Returns a copy of the payload. */
export declare function copyOfPayload(draft: Draft): Uint8Array;
/**
 * Creates a draft from an envelope, whose bytes must not be modified afterwards. If `full` adds a
 * default namespace to `declared`, the envelope is re-encoded so that it contains the full
 * reference.
 *
 * The draft's reference is decoded from the envelope. The strings in `declared` may be substrings
 * of the manifest's text, which V8 would then keep alive, tripling the heap. `likely` must not have
 * that problem.
 *
 * @throws BackendError `corrupt` if the bytes are not an envelope for the declared reference.
 */
export declare function draftFromEnvelope(envelope: Uint8Array, declared: ResourceRef, full?: ResourceRef, likely?: EncodedReference): Draft;
//# sourceMappingURL=entry.d.ts.map