/** Splits a file into its manifests. */
/** One manifest of a file. */
export interface FileManifest {
    /**
     * The manifest in the file's format, ready for `apply`. A document keeps its text and comments
     * (as UTF-8, without the leading `---`). A list item is serialized again.
     */
    readonly body: Uint8Array;
    /**
     * The line where the body starts, counted from 1. For a list item, the line where the list
     * starts.
     */
    readonly line: number;
}
/**
 * Returns every manifest in a file, in order: each YAML document or JSON value, and each item of a
 * `List` or a typed list such as `PodList`. Empty documents are skipped, as in kubectl.
 *
 * @throws BackendError `invalid_manifest` or `invalid_reference`, with the document's number and
 *   line.
 *
 * @example
 * for (const { body } of readManifests(await readFile("shop.yaml"), "yaml"))
 *   await store.apply("yaml", body);
 */
export declare function readManifests(bytes: Uint8Array, format: "yaml" | "json"): FileManifest[];
//# sourceMappingURL=read-manifests.d.ts.map