/** Durable file operations for backends that store records in files. Requires Node. */

export { copyDirectory } from "./copy-directory.ts";
export { removeFile, replaceFile, type ReplaceFileOptions } from "./replace-file.ts";
