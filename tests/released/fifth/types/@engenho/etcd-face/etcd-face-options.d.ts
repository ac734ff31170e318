/** Where the face listens, and how it authenticates clients. */
import type { BackendError } from "@engenho/sdk";
/** Certificates and a key, all in PEM format. */
export interface EtcdFaceTls {
    /** The server's certificate. It must be valid for the host that clients connect to. */
    readonly cert: string;
    /** The certificate's private key. It must not be encrypted. */
    readonly key: string;
    /**
     * The authority that signs clients' certificates. Every client with such a certificate may do
     * everything.
     */
    readonly clientCa: string;
}
/** Options of `createEtcdFace`. */
export interface EtcdFaceOptions {
    /** Default: a free port. */
    readonly port?: number;
    /**
     * The address to listen on. Default: `127.0.0.1`. An address other than loopback requires `tls`.
     */
    readonly host?: string;
    /**
     * Turns on TLS, and requires a certificate from each client. Default: any local process may do
     * everything.
     */
    readonly tls?: EtcdFaceTls;
    /**
     * The URL at which clients and standbys reach this face, such as `https://10.0.0.5:2379`. A
     * standby on a wildcard host requires it. Default: the host, or for a wildcard a name in the
     * certificate.
     */
    readonly advertiseUrl?: string;
    /**
     * Whether to wait while another face serves the store, and forward connections to it meanwhile.
     * Every part of the store must be shared. Default: false, which takes the store over at once.
     */
    readonly standby?: boolean;
    /** kube-apiserver's `--etcd-prefix`. Default: `/registry`. */
    readonly prefix?: string;
    /**
     * The size of the data, counting 2 KiB for each key, at which writes that add to it are refused.
     * All data is in memory. Default: 2 GiB, like etcd's quota.
     */
    readonly maxBytes?: number;
    /**
     * Receives warnings, a line for the start and the end of an outage, and at most once a minute for
     * each kind of failed call. Default: nothing is logged.
     */
    readonly log?: (line: string) => void;
    /** Whether `log` also receives a line for each call. Default: false. */
    readonly logRequests?: boolean;
    /**
     * Called once if the face has closed itself: with `unavailable` if the store has failed for good,
     * with `locked` if another face has taken it over, and with the store's error if a standby cannot
     * load it. Default: the reason goes to `log`.
     */
    readonly onStoreFailure?: (error: BackendError) => void;
}
export declare const defaultPrefix = "/registry";
/** @throws TypeError If the options would expose the store to the network, or make no sense. */
export declare function checkOptions(options: EtcdFaceOptions): void;
/** @throws TypeError */
export declare function checkTls({ cert, key, clientCa }: EtcdFaceTls): void;
/** kube-apiserver cleans its prefix in the same way. */
export declare function cleanPrefix(prefix: string): string;
//# sourceMappingURL=etcd-face-options.d.ts.map