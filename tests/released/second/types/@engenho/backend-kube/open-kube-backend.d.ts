/** Opens a store in a cluster. */
import { type StoreBackend } from "@engenho/sdk";
import type { KubeBackendOptions } from "./kube-options.ts";
/**
 * Opens the store with this name in a cluster. Its objects are ordinary ones, which controllers act on; they have a label and
 * two annotations of the store's, and no others are the store's.
 *
 * @throws BackendError with verb `open`: `unavailable` where no server is named or answers, `permission_denied` for a user who may not
 * list the kinds, `unsupported` for an older server or a kind that it does not have. TypeError for options that can't be.
 *
 * @example
 * const store = await createKubeBackend({ context: "staging", kinds: ["ConfigMap", "Deployment"] });
 */
export declare function createKubeBackend(options?: KubeBackendOptions): Promise<StoreBackend>;
/** The same, for tests with many stores in one cluster. */
export declare function openWithPrefix(options: KubeBackendOptions, prefix: string): Promise<StoreBackend>;
//# sourceMappingURL=open-kube-backend.d.ts.map