/** Serves a store to kube-apiserver through etcd's protocol. */
import { type StoreBackend } from "@engenho/sdk";
import { type EtcdFaceOptions, type EtcdFaceTls } from "./etcd-face-options.ts";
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
    /**
     * Resolves to true once this face answers calls itself, which only a standby has to wait for. It
     * resolves to false if the face closes first, and never rejects.
     */
    readonly whenActive: Promise<boolean>;
    /**
     * Uses other certificates for new connections, as after a renewal.
     *
     * @throws TypeError If the face has no `tls`, or a field is empty.
     * @throws Error From `node:tls` if they are invalid. The old ones then stay in use.
     */
    setTls(tls: EtcdFaceTls): void;
    /** Closes every connection. The store stays open. Safe to call more than once. */
    close(): Promise<void>;
}
/**
 * Serves the store to kube-apiserver, and resolves once it is loaded. On a shared store, a face
 * that is already running stops. With `standby`, that one goes on, and this resolves at once.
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