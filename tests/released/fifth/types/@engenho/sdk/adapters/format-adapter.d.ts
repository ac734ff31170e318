/** The interface for adding a manifest format. */
import type { ResourceFormat, ResourceRef } from "../contract/index.ts";
import type { ManifestValue } from "./manifest-value.ts";
/**
 * Reads, and optionally writes, one manifest format. Its methods throw a `BackendError`:
 * `invalid_manifest` if the body is not a manifest, `unsupported_format` if the format cannot
 * represent a value, and `too_large` if the body is too expensive to process.
 *
 * @example
 * const toml: FormatAdapter = {
 *   name: "my-toml",
 *   format: "toml",
 *   reference: (body) => manifestReference(parseToml(body)),
 * };
 */
export interface FormatAdapter {
    /** The adapter's name in messages, such as `k8s-yaml`. */
    readonly name: string;
    /** The format name that callers pass to `apply` and `get`, such as `toml`. */
    readonly format: ResourceFormat;
    /**
     * Returns the kind, name and namespace of a manifest. Parse the whole body: this is where `apply`
     * detects syntax errors.
     */
    reference(body: Uint8Array): ResourceRef;
    /** Parses a body so that it can be translated to another format. */
    parse?(body: Uint8Array): ManifestValue;
    /** Serializes a value so that other formats can be translated to this one. */
    print?(value: ManifestValue): Uint8Array;
}
//# sourceMappingURL=format-adapter.d.ts.map