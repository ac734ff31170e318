/** Reads a file that must be a regular one, of bounded size, without following a symbolic link. */
/** What is in a file, and since when. */
export interface FileContent {
    readonly bytes: Uint8Array;
    /** Its time of modification, in whole microseconds since 1970. */
    readonly modified: number;
}
/**
 * The content of a file.
 *
 * @param limit The most bytes that it may have.
 * @throws BackendError `conflict` if it is not a regular file, `too_large` past the limit; the
 * operating system's error otherwise (ELOOP for a symbolic link).
 */
export declare function readRegularFile(path: string, limit: number): Promise<FileContent>;
//# sourceMappingURL=read-regular-file.d.ts.map