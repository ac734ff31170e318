/** Opens a store in a Nomad cluster. */
import { type Capabilities, type StoreBackend } from "@engenho/sdk";
import { type NomadBackendOptions } from "./nomad-options.ts";
/**
 * Opens the store with this name. Its resources are ordinary jobs, which Nomad runs.
 *
 * @throws BackendError with verb `open`: `unavailable` where no server answers, `permission_denied` for who may not list jobs.
 * TypeError for options that can't be.
 *
 * @example
 * const store = await createNomadBackend({ address: "http://127.0.0.1:4646", store: "shop" });
 */
export declare function createNomadBackend(options: NomadBackendOptions): Promise<StoreBackend>;
/**
 * The same for tests: with a text before each namespace, for many stores in one cluster, and with reads that ask the server.
 *
 * @param reads For a moment after an election a server may answer with what was before, so that other handles are promised no more.
 */
export declare function openWithPrefix(options: NomadBackendOptions, prefix: string, reads?: Capabilities["reads"]): Promise<StoreBackend>;
//# sourceMappingURL=create-nomad-backend.d.ts.map