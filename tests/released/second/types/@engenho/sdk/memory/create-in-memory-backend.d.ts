/** The reference backend: everything in memory, gone at close. */
import type { StoreBackend } from "../contract/index.ts";
import { type BackendOptions } from "../backend/index.ts";
/**
 * Opens an empty store of its own.
 *
 * @example
 * await using backend = await createInMemoryBackend();
 * await backend.apply("yaml", new TextEncoder().encode("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"));
 */
export declare function createInMemoryBackend(options?: Partial<BackendOptions>): Promise<StoreBackend>;
//# sourceMappingURL=create-in-memory-backend.d.ts.map