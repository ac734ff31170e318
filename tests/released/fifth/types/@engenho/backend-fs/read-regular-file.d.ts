/** Reads a regular file of bounded size without following a symbolic link. */
/** The content and mtime of a file. */
export interface FileContent {
    readonly bytes: Uint8Array;
    /** The mtime in whole microseconds since 1970. */
    readonly modified: number;
}
/**
 * Reads a file.
 *
 * @param limit The maximum size in bytes.
 * @throws BackendError `conflict` if it is not a regular file, or `too_large` above the limit.
 *   Otherwise the system error, such as ELOOP for a symbolic link.
 */
export declare function readRegularFile(path: string, limit: number): Promise<FileContent>;
//# sourceMappingURL=read-regular-file.d.ts.map