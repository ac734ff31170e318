/** Files for backends that keep records in them. Needs Node, which the main entry does not. */
export { fileError } from "./file-error.ts";
export { removeFile, replaceFile, type ReplaceFileOptions } from "./replace-file.ts";
//# sourceMappingURL=index.d.ts.map