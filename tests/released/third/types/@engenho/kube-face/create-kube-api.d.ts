/** The Kubernetes API of a store, without a port: for use in this process, or in an existing HTTP server. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { StoreBackend } from "@engenho/sdk";
import { type KubeReply, type KubeRequest } from "./http/transport.ts";
/** Options of {@link createKubeApi}. */
export interface KubeApiOptions {
    /** Refuses to create an object in a namespace that does not exist, as a cluster does. Default: false. */
    readonly requireNamespaces?: boolean;
    /**
     * Called with the kind when a client writes one of `workloadKinds` to a store that runs Pods, and kube-controller-manager
     * is not connected. It is called again only after one has connected and left.
     */
    readonly onMissingController?: (kind: string) => void;
}
/** An open Kubernetes API. */
export interface KubeApi extends AsyncDisposable {
    /**
     * A request listener for `http.createServer`. It allows every request: your server must authenticate clients and refuse
     * requests from web pages.
     */
    readonly handle: (request: IncomingMessage, response: ServerResponse) => void;
    /** Sends a request from within this process. */
    readonly fetch: (path: string, request?: KubeRequest) => Promise<Response>;
    /** Like `fetch`, but waits for the whole body and returns it as text. It is faster, because it creates no `Response`. */
    readonly send: (path: string, request?: KubeRequest) => Promise<KubeReply>;
    /** Ends every watch. The store stays open. Safe to call more than once. */
    close(): Promise<void>;
}
/**
 * Opens the Kubernetes API of a store.
 *
 * @throws BackendError If the store cannot be watched.
 * @example
 * await using api = await createKubeApi(store);
 * const response = await api.fetch("/api/v1/namespaces/default/pods");
 * console.log(await response.json());
 */
export declare function createKubeApi(backend: StoreBackend, { requireNamespaces, onMissingController }?: KubeApiOptions): Promise<KubeApi>;
//# sourceMappingURL=create-kube-api.d.ts.map