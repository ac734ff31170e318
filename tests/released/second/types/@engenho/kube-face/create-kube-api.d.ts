/** The Kubernetes API of a store without a port: for this process, or for a server that it has already. */
import { type IncomingMessage, type ServerResponse } from "node:http";
import type { StoreBackend } from "@engenho/sdk";
/** How the API treats what it is sent. */
export interface KubeApiOptions {
    /** Whether objects can only be created in namespaces that exist, as in a cluster. Default: false. */
    readonly requireNamespaces?: boolean;
}
/** What {@link KubeApi.fetch} sends. */
export interface KubeRequest {
    /** Default: `GET`. */
    readonly method?: string;
    /** `{ accept: "application/yaml" }` */
    readonly headers?: Readonly<Record<string, string>>;
    /** A manifest or a patch; `content-type` says in what format. */
    readonly body?: string | Uint8Array;
}
/** A Kubernetes API that answers. */
export interface KubeApi extends AsyncDisposable {
    /**
     * A listener for `http.createServer`. It lets everybody do everything: who may come, and that no web page does, is for the
     * server to see to.
     */
    readonly handle: (request: IncomingMessage, response: ServerResponse) => void;
    /** Asks it from within this process. */
    readonly fetch: (path: string, request?: KubeRequest) => Promise<Response>;
    /** Ends every watch. The store stays open. Idempotent. */
    close(): Promise<void>;
}
/**
 * Opens the API.
 *
 * @throws BackendError If the store cannot be followed.
 * @example
 * await using api = await createKubeApi(store);
 * const response = await api.fetch("/api/v1/namespaces/default/pods");
 * console.log(await response.json());
 */
export declare function createKubeApi(backend: StoreBackend, { requireNamespaces }?: KubeApiOptions): Promise<KubeApi>;
//# sourceMappingURL=create-kube-api.d.ts.map