/**
 * Records in a snapshot the kinds that could not be read from its source. They are an extra key in
 * the first entry's reference, where every release ignores unknown keys.
 */
/** Returns the snapshot with these kinds recorded. Without kinds or entries, it is unchanged. */
export declare function withSkippedKinds(snapshot: Uint8Array, kinds: readonly string[]): Uint8Array;
/**
 * Returns the kinds that {@link withSkippedKinds} has recorded, if any.
 *
 * @throws BackendError `corrupt`
 */
export declare function skippedKindsOf(snapshot: Uint8Array): string[];
//# sourceMappingURL=skipped-kinds.d.ts.map