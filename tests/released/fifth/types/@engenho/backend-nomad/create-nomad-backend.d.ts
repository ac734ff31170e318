/** Opens a store in a Nomad cluster. */
import { type Capabilities, type StoreBackend } from "@engenho/sdk";
import { type NomadBackendOptions } from "./nomad-options.ts";
/**
 * Opens a store whose resources are ordinary jobs, which Nomad runs.
 *
 * @throws BackendError With the verb `open`: `unavailable` if no server responds,
 *   `permission_denied` if the token may not list jobs. TypeError for an invalid option.
 *
 * @example
 * const store = await createNomadBackend({ address: "http://127.0.0.1:4646", store: "shop" });
 */
export declare function createNomadBackend(options: NomadBackendOptions): Promise<StoreBackend>;
/**
 * Like {@link createNomadBackend}, but prepends a prefix to every namespace, so that many test
 * stores can share one cluster.
 *
 * @param reads Tests can declare `linearizable`. Users get `read-your-writes`, because a server may
 *   return stale data for a moment after an election.
 */
export declare function openWithPrefix(options: NomadBackendOptions, prefix: string, reads?: Capabilities["reads"]): Promise<StoreBackend>;
//# sourceMappingURL=create-nomad-backend.d.ts.map