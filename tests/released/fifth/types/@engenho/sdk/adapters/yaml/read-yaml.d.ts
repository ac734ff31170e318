/** Reads a YAML body that holds one manifest. */
import type { ManifestValue } from "../manifest-value.ts";
import { NodeBuilder } from "./node-builder.ts";
/**
 * Parses one YAML document as Kubernetes does.
 *
 * @throws BackendError `invalid_manifest` if the body is not exactly one valid document;
 * `unsupported_format` if it contains infinity or NaN, which other formats cannot represent.
 */
export declare function readYaml(body: Uint8Array): ManifestValue;
/** Like `readYaml`, but allows infinity and NaN. Use it when the value will not be translated. */
export declare function readYamlAllowingNonFinite(body: Uint8Array): ManifestValue;
/** Reads the only non-empty document of a source. Returns null if all documents are empty. */
export declare function readSingleDocument(nodes: NodeBuilder): ManifestValue;
//# sourceMappingURL=read-yaml.d.ts.map