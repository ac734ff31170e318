/** Translates bodies between formats and detects the format of an unlabelled payload. */
import { type ResourceFormat, type ResourceRef } from "../contract/index.ts";
import type { AdapterRegistry } from "./adapter-registry.ts";
/**
 * Translates a body to another format. Returns a copy if the formats are the same.
 *
 * @param ref The reference that the body is stored under. It keeps a name such as `no` a string in
 *   the output.
 * @throws BackendError `unsupported_format` if an adapter is missing or does not translate, the
 *   target cannot represent a value, or the body is not valid in the format `from`.
 */
export declare function transcode(body: Uint8Array, from: ResourceFormat, to: ResourceFormat, registry: AdapterRegistry, ref?: ResourceRef): Uint8Array;
/**
 * Detects the format of an unlabelled payload: JSON or YAML, if it parses as a manifest with
 * exactly this reference. Returns undefined for an opaque payload.
 *
 * @param complete Adds the default namespace to a reference that has none.
 */
export declare function detectFormat(payload: Uint8Array, ref: ResourceRef, registry: AdapterRegistry, complete?: (declared: ResourceRef) => ResourceRef): ResourceFormat | undefined;
//# sourceMappingURL=transcode.d.ts.map