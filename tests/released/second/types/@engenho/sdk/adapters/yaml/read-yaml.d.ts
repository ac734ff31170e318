/** Reads a YAML body that holds one manifest. */
import { BackendError } from "../../contract/index.ts";
import type { ManifestValue } from "../manifest-value.ts";
import { DocumentReader } from "./document-reader.ts";
/**
 * The value of a YAML document, as Kubernetes reads it.
 *
 * @throws BackendError `invalid_manifest` for a body that is not one document; `unsupported_format` for infinity and NaN,
 * which no other format can say.
 */
export declare function readYaml(body: Uint8Array): ManifestValue;
/** The same with infinity and NaN in it, and the error for who cannot take them. */
export declare function readYamlDocument(body: Uint8Array, Reader?: typeof DocumentReader): {
    readonly value: ManifestValue;
    readonly notFinite: BackendError | undefined;
};
//# sourceMappingURL=read-yaml.d.ts.map