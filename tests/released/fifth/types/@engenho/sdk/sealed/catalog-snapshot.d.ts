/** A catalog and its log index in a sealed file, compatible with the Rust implementation. */
/** Validates a decoded catalog and returns it with its type. Throws if it is invalid. */
export type ParseCatalog<T> = (catalog: unknown) => T;
/**
 * The state of a replicated store at one log index. The catalog can be any JSON value (see
 * {@link CatalogSnapshot.encode}). Integers above 2^53 are bigints.
 *
 * @example
 * const snapshot = new CatalogSnapshot({ pods: ["nginx"] }, 42n);
 * await snapshot.saveTo("/var/lib/my-store/catalog.snap");
 * const { catalog, lastAppliedIndex } = await CatalogSnapshot.loadFrom(
 *   "/var/lib/my-store/catalog.snap",
 *   parseCatalog,
 * );
 */
export declare class CatalogSnapshot<T> {
    /** The state itself. It is not copied. */
    readonly catalog: T;
    /** The index of the last log entry applied to the catalog. */
    readonly lastAppliedIndex: bigint;
    /**
     * @param lastAppliedIndex From 0 to 2^64 - 1.
     * @throws TypeError if it is not a bigint; RangeError beyond these bounds.
     */
    constructor(catalog: T, lastAppliedIndex: bigint);
    /**
     * Encodes the snapshot as a sealed file. The catalog may contain null, booleans, strings, finite
     * numbers, bigints, arrays, plain objects and objects with `toJSON`. Undefined properties are
     * omitted.
     *
     * @throws CatalogSnapshotError `encode`, with the value's path, for anything that would not
     *   survive a round trip. Also for more than 536,870,888 bytes of JSON.
     */
    encode(): Uint8Array;
    /**
     * Decodes a sealed file.
     *
     * @param parse Validates the catalog. Without it, `T` is an unchecked assertion and the catalog
     *   may be any JSON value.
     * @throws CatalogSnapshotError of any kind except `io` and `encode`. An error from `parse`
     *   becomes the cause of a `decode` error.
     */
    static decode<T = unknown>(bytes: Uint8Array, parse?: ParseCatalog<T>): CatalogSnapshot<T>;
    /**
     * Saves the snapshot atomically and durably, in the same way as {@link saveSnapshot}. Nothing is
     * written if the catalog cannot be encoded.
     *
     * @throws CatalogSnapshotError `encode` or `io`.
     */
    saveTo(path: string): Promise<void>;
    /**
     * Reads and decodes a sealed file.
     *
     * @param parse See {@link CatalogSnapshot.decode}.
     * @throws CatalogSnapshotError of any kind except `encode`, with `path` set.
     */
    static loadFrom<T = unknown>(path: string, parse?: ParseCatalog<T>): Promise<CatalogSnapshot<T>>;
}
//# sourceMappingURL=catalog-snapshot.d.ts.map