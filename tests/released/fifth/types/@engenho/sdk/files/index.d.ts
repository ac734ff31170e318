/** Durable file operations for backends that store records in files. Requires Node. */
export { fileError } from "./file-error.ts";
export { removeFile, replaceFile, type ReplaceFileOptions } from "./replace-file.ts";
//# sourceMappingURL=index.d.ts.map