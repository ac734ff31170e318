/** Serves a store as a Kubernetes API. */
import { type StoreBackend } from "@engenho/sdk";
import { type KubeFaceOptions } from "./kube-face-options.ts";
/** A Kubernetes API that listens. */
export interface KubeFace extends AsyncDisposable {
    /** What `kubectl --server` takes: `http://127.0.0.1:8001` */
    readonly url: string;
    /**
     * A kubeconfig with everything that a client needs, the token too. Where `host` stands for all addresses, as `0.0.0.0` does,
     * clients elsewhere need the machine's own name in its `server`.
     */
    readonly kubeconfig: string;
    /** Ends every connection. The store stays open. Idempotent. */
    close(): Promise<void>;
}
/**
 * Serves the store to kubectl and every other client of Kubernetes, and resolves when it listens. What others write to the
 * store shows too.
 *
 * @throws TypeError For options that do not go together.
 * @throws BackendError `conflict` if the port is taken, `permission_denied`, `unavailable`.
 * @example
 * const face = await createKubeFace(store, { port: 8001 });
 * console.log(`kubectl --server ${face.url} get pods`);
 */
export declare function createKubeFace(backend: StoreBackend, options?: KubeFaceOptions): Promise<KubeFace>;
//# sourceMappingURL=create-kube-face.d.ts.map