/** The StoreBackend interface, its codecs and formats, and `createBackend`. */

export * from "./contract/index.ts";
export {
  checkReference,
  compareReferences,
  formatReference,
  referenceKey,
} from "./reference/index.ts";
export * from "./codec/index.ts";
export * from "./adapters/index.ts";
export * from "./backend/index.ts";
export { createInMemoryBackend } from "./memory/create-in-memory-backend.ts";
export { plugin } from "./memory/plugin.ts";
export * from "./plugin/index.ts";
