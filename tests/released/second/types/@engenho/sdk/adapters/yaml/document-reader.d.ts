/** Reads YAML documents as the reader of Kubernetes does: sigs.k8s.io/yaml, which is YAML 1.1 with exceptions. */
import type { ManifestValue } from "../manifest-value.ts";
import { BlockReader } from "./block-reader.ts";
export declare class DocumentReader extends BlockReader {
    #private;
    /**
     * The next document, null for an empty one; undefined behind the last one.
     *
     * @throws BackendError `invalid_manifest` with line and column.
     */
    next(): ManifestValue | undefined;
}
//# sourceMappingURL=document-reader.d.ts.map