/** Translates bodies between formats, and finds out what an unlabelled one is written in. */
import { type ResourceFormat, type ResourceRef } from "../contract/index.ts";
import type { AdapterRegistry } from "./adapter-registry.ts";
/**
 * The body in another format, with an equal value; in the same format, a copy.
 *
 * @param ref What the body was stored as: the translation says the same where `name: no` is read otherwise by now.
 * @throws BackendError `unsupported_format` with the reason: there is no adapter, it does not
 * translate, one format cannot say what the other does, or the body is not in the format `from`.
 */
export declare function transcode(body: Uint8Array, from: ResourceFormat, to: ResourceFormat, registry: AdapterRegistry, ref?: ResourceRef): Uint8Array;
/**
 * What a payload without a label is written in: JSON or else YAML if it is a manifest of exactly this
 * reference. Undefined if neither is so: the payload is opaque.
 *
 * @param complete Fills in what a manifest may leave out: its default namespace.
 */
export declare function detectFormat(payload: Uint8Array, ref: ResourceRef, registry: AdapterRegistry, complete?: (declared: ResourceRef) => ResourceRef): ResourceFormat | undefined;
//# sourceMappingURL=transcode.d.ts.map