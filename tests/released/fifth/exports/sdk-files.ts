export {
  fileError,
  removeFile,
  replaceFile,
  type ReplaceFileOptions,
} from "@engenho/sdk/files";
