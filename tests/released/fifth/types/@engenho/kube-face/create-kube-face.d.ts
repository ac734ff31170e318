/** Serves a store as a Kubernetes API. */
import type { StoreBackend } from "@engenho/sdk";
import { type KubeFaceOptions } from "./kube-face-options.ts";
/** A Kubernetes API server that is listening on a port. */
export interface KubeFace extends AsyncDisposable {
    /** The value for `kubectl --server`, such as `http://127.0.0.1:8001`. */
    readonly url: string;
    /**
     * A complete kubeconfig, including the token. If `host` is a wildcard such as `0.0.0.0`, replace
     * it in `server` with a name that remote clients can reach.
     */
    readonly kubeconfig: string;
    /** Closes every connection. The store stays open. Safe to call more than once. */
    close(): Promise<void>;
}
/**
 * Serves the store to kubectl and other Kubernetes clients, and resolves once the server is
 * listening. Clients also see what is written to the store directly.
 *
 * @throws TypeError If the options are invalid or unsafe.
 * @throws BackendError `conflict` if the port is in use, `permission_denied`, `unavailable`.
 * @example
 * const face = await createKubeFace(store, { port: 8001 });
 * console.log(`kubectl --server ${face.url} get pods`);
 */
export declare function createKubeFace(backend: StoreBackend, options?: KubeFaceOptions): Promise<KubeFace>;
//# sourceMappingURL=create-kube-face.d.ts.map