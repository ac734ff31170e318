/** Opens a store in a cluster. */
import { type StoreBackend } from "@engenho/sdk";
import type { KubeBackendOptions } from "./kube-options.ts";
import type { StoreParts } from "./store-parts.ts";
/**
 * Opens a store in a cluster. Its resources are ordinary objects that controllers act on. Each
 * carries the store's label and two annotations, and objects without them are not part of the
 * store.
 *
 * @throws BackendError with verb `open`: `unavailable` if no server is configured or none responds,
 *   `permission_denied` if the user may not list the kinds, `unsupported` for an older server or an
 *   unknown kind. TypeError for invalid options.
 *
 * @example
 * const store = await createKubeBackend({
 *   context: "staging",
 *   kinds: ["ConfigMap", "Deployment"],
 * });
 */
export declare function createKubeBackend(options?: KubeBackendOptions): Promise<StoreBackend>;
/** Settings that are not public options. */
interface InternalSettings extends Partial<Pick<StoreParts, "prefix" | "idleWatchMs">> {
    /** Where `KUBECONFIG` is read from. Default: this process's environment. */
    readonly environment?: NodeJS.ProcessEnv;
}
/** Like `createKubeBackend`, for the plugin and for tests. */
export declare function openKubeBackend(options: KubeBackendOptions, { prefix, idleWatchMs, environment }: InternalSettings): Promise<StoreBackend>;
export {};
//# sourceMappingURL=open-kube-backend.d.ts.map