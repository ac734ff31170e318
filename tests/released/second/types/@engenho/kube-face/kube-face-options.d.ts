/** How a face is reached. */
import type { KubeApiOptions } from "./create-kube-api.ts";
export interface KubeFaceOptions extends KubeApiOptions {
    /** Default: one that is free. `kubectl proxy` has 8001. */
    readonly port?: number;
    /** The address to listen at. Default `127.0.0.1`; any other than a loopback address takes `tls` and `token`. */
    readonly host?: string;
    /** A certificate and its key, in PEM. Default: plain HTTP. */
    readonly tls?: {
        /** Good for `host`; clients are given it as their authority. */
        readonly cert: string;
        /** Without a passphrase. */
        readonly key: string;
    };
    /** What clients must show. It takes `tls`: kubectl sends no token over plain HTTP. Default: every client that reaches the port may do everything. */
    readonly token?: string;
}
/** @throws TypeError For options that would open the store to every client, or to none. */
export declare function checkOptions({ host, tls, token }: KubeFaceOptions): void;
export declare function isLoopback(host: string): boolean;
//# sourceMappingURL=kube-face-options.d.ts.map