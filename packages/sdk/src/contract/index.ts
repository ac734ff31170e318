/** The types that every backend implements, and the error class. */

export * from "./backend-error.ts";
export * from "./capabilities.ts";
export * from "./facts.ts";
export * from "./live-state.ts";
export * from "./logs.ts";
export * from "./managed.ts";
export * from "./options.ts";
export * from "./resource.ts";
export * from "./store-backend.ts";
export * from "./watch.ts";
export { wrapBackend } from "./wrap-backend.ts";
