/** Where the server listens, and how it authenticates clients. */
import type { KubeApiOptions } from "./create-kube-api.ts";
/** Options of `createKubeFace`. */
export interface KubeFaceOptions extends KubeApiOptions {
    /** Default: a free port. */
    readonly port?: number;
    /**
     * The address to listen on. Default: `127.0.0.1`. An address other than loopback requires `tls`
     * and `token`.
     */
    readonly host?: string;
    /** The server's certificate and key, in PEM format. Default: plain HTTP. */
    readonly tls?: {
        /** Must be valid for `host`. The kubeconfig makes clients trust it. */
        readonly cert: string;
        /** Must not be encrypted. */
        readonly key: string;
    };
    /**
     * The bearer token that clients must send. Requires `tls`. Default: any client that can reach the
     * port may do everything.
     */
    readonly token?: string;
}
/**
 * @throws TypeError If the options would expose the store to the network, or lock out every client.
 */
export declare function checkOptions({ host, tls, token }: KubeFaceOptions): void;
export declare function isLoopback(host: string): boolean;
//# sourceMappingURL=kube-face-options.d.ts.map