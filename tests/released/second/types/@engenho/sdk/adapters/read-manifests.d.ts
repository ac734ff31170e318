/** Takes files apart that hold several manifests. */
/** One manifest of a file. */
export interface FileManifest {
    /**
     * The manifest, in the format of the file and ready for `apply`. It is a document's own text with its comments, as
     * UTF-8 and without the `---` before it; an item of a list is written anew.
     */
    readonly body: Uint8Array;
    /** The line of the file on which the body begins, counted from 1; for an item, the one on which its list begins. */
    readonly line: number;
}
/**
 * Every manifest of a file, in order: the documents of YAML or the objects of JSON, and the items of a `List` or `PodList`
 * one by one. Documents that are empty are passed over, as by kubectl.
 *
 * @throws BackendError with the number of the document and its line, if one is no manifest (`invalid_manifest`) or has a
 * name that no store takes (`invalid_reference`).
 * @example
 * for (const { body } of readManifests(await readFile("shop.yaml"), "yaml")) await store.apply("yaml", body);
 */
export declare function readManifests(bytes: Uint8Array, format: "yaml" | "json"): FileManifest[];
//# sourceMappingURL=read-manifests.d.ts.map