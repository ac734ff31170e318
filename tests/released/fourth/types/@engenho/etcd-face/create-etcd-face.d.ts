/** Serves a store to kube-apiserver through etcd's protocol. */
import { type StoreBackend } from "@engenho/sdk";
import { type EtcdFaceOptions } from "./etcd-face-options.ts";
import { type Tuning } from "./storage/engine-options.ts";
/** An etcd server that is listening on a port. */
export interface EtcdFace extends AsyncDisposable {
    /** The value for `--etcd-servers`, such as `http://127.0.0.1:2379`. */
    readonly url: string;
    /**
     * The storage flags for kube-apiserver. With `tls`, add `--etcd-cafile`, `--etcd-certfile` and
     * `--etcd-keyfile`.
     */
    readonly apiServerFlags: readonly string[];
    /** Closes every connection. The store stays open. Safe to call more than once. */
    close(): Promise<void>;
}
/**
 * Serves the store to kube-apiserver, and resolves once it is loaded. On a shared store, a face
 * that is already running stops.
 *
 * @throws TypeError If the options are invalid or unsafe.
 * @throws BackendError `unsupported` if the store lacks a needed capability, `locked` if a face
 *   already serves this handle, `conflict` if the port is in use, and the store's own errors.
 * @example
 * const face = await createEtcdFace(store, { port: 2379 });
 * console.log(`kube-apiserver ${face.apiServerFlags.join(" ")}`);
 */
export declare function createEtcdFace(store: StoreBackend, options?: EtcdFaceOptions): Promise<EtcdFace>;
/** Like {@link createEtcdFace}, with other clocks and sizes. */
export declare function startFace(store: StoreBackend, options: EtcdFaceOptions, tuning: Tuning): Promise<EtcdFace>;
//# sourceMappingURL=create-etcd-face.d.ts.map