/** Files that a backend keeps its records in: replaced and removed durably. */
/** What a file is to be beside its bytes. */
export interface ReplaceFileOptions {
    /** Its permissions, such as `0o640`. Default: those of the file that is replaced, and `0o600` for a new one. */
    readonly mode?: number;
}
/**
 * Writes a file in place of what is there, and resolves when it is on the disk: at every instant, and after a crash or a loss of
 * power, the path has the old file or the new one, whole. Missing directories are made. A file that is replaced passes on its owner
 * too, as far as this user may give files away. A symbolic link is replaced, not followed. Calls for one path that overlap
 * end in any order: await one before the next, as `createBackend` does for each resource.
 *
 * A process that is killed may leave a file `.engenho-….tmp` beside the path: leave such names out when you read the directory,
 * and remove them when you open it.
 *
 * @throws BackendError with the system's reason as its code: `no_space`, `permission_denied`, `conflict` (a directory is there),
 * `unavailable` and so on. `outcome` is `none` where the old file is as it was, and `unknown` where the new one may be there
 * already and not durable: the disk has failed then, for which a driver has `StoreFailedError`. TypeError for an argument of the wrong type.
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
 * Removes a file, and resolves when it is gone from the disk for good. A symbolic link is removed, not followed.
 *
 * @returns Whether there was one.
 * @throws BackendError as {@link replaceFile}: with outcome `none` the file is still there.
 */
export declare function removeFile(path: string): Promise<boolean>;
//# sourceMappingURL=replace-file.d.ts.map