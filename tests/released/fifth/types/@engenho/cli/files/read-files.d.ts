/** Reads the manifests that `-f` names. */
import { BackendError, type ResourceFormat, type ResourceRef } from "@engenho/sdk";
import { type FindOptions } from "./find-files.ts";
/** A manifest and the place it was read from. */
export interface ReadManifest {
    /** File and line: `shop.yaml:12`. */
    readonly place: string;
    readonly ref: ResourceRef;
    readonly format: ResourceFormat;
    readonly body: Uint8Array;
    /** The request body for the Kubernetes API. Missing for a Nomad job. */
    readonly json?: string;
    readonly apiVersion: string;
    readonly kind: string;
    /**
     * Set for a unit file that was found in a directory. It counts only if the store runs units, and
     * so does its error.
     */
    readonly found?: {
        readonly error?: BackendError;
    };
}
/**
 * Returns all manifests in the order of their files.
 *
 * @throws BackendError with the name of the file at fault.
 */
export declare function readFiles(names: readonly string[], options?: FindOptions): Promise<readonly ReadManifest[]>;
/** @throws BackendError if the text contains anything other than manifests. */
export declare function parseFile(file: string, text: string): readonly ReadManifest[];
//# sourceMappingURL=read-files.d.ts.map