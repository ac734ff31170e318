/** Durably replaces and removes a backend's record files. */
/** Options for {@link replaceFile}. */
export interface ReplaceFileOptions {
    /**
     * Permissions, such as `0o640`. Defaults to those of the file being replaced, or `0o600` for a
     * new file.
     */
    readonly mode?: number;
}
/**
 * Creates or replaces a file atomically, and resolves once it is on disk. Even after a crash or
 * power loss, the path holds either the complete old file or the complete new one.
 *
 * Missing directories are created. The old file's owner is kept if permissions allow. A symbolic
 * link is replaced, not followed. Concurrent calls for one path may finish in any order;
 * `createBackend` never makes them for one resource.
 *
 * Windows cannot fsync a directory, so a power loss there may undo the latest calls: declare the
 * durability `"process"`.
 *
 * A killed process may leave a `.engenho-….tmp` file in the directory. Ignore such files when you
 * read the directory, and delete them when you open the store.
 *
 * @throws BackendError such as `no_space`, `permission_denied`, `conflict` (the path is a
 *   directory) or `unavailable`. With outcome `none`, the old file is unchanged. With outcome
 *   `unknown`, the new file may be visible but not durable, and a driver should throw
 *   `StoreFailedError`. Throws TypeError for an argument of the wrong type.
 *
 * @example
 * const driver: Driver = {
 *   put: ({ ref, envelope }) => replaceFile(pathOf(ref), envelope),
 *   remove: async (ref) => void (await removeFile(pathOf(ref))),
 *   // load, close
 * };
 */
export declare function replaceFile(path: string, bytes: Uint8Array, options?: ReplaceFileOptions): Promise<void>;
/**
 * Removes a file, and resolves once the removal is on disk. A symbolic link is removed, not
 * followed.
 *
 * @returns Whether the file existed.
 * @throws BackendError as for {@link replaceFile}. With outcome `none`, the file still exists.
 */
export declare function removeFile(path: string): Promise<boolean>;
//# sourceMappingURL=replace-file.d.ts.map