/** The in-memory backend, which is also the reference implementation. */
import type { StoreBackend } from "../contract/index.ts";
import { type BackendOptions } from "../backend/index.ts";
/**
 * Opens a new, empty in-memory store. Its contents are lost when it is closed.
 *
 * @example
 * await using backend = await createInMemoryBackend();
 * await backend.apply(
 *   "yaml",
 *   new TextEncoder().encode("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"),
 * );
 */
export declare function createInMemoryBackend(options?: Partial<BackendOptions>): Promise<StoreBackend>;
//# sourceMappingURL=create-in-memory-backend.d.ts.map