/** The address of a server and the credentials for it. */
import type { ConnectionOptions } from "node:tls";
export interface Access {
    /** `https://host:6443`. A gateway's URL may have a path, which precedes the API's paths. */
    readonly server: URL;
    /** The namespace for manifests that name none. Default `default`. */
    readonly namespace?: string | undefined;
    /** The TLS options for a new connection. */
    tls(): Promise<ConnectionOptions>;
    /**
     * The `authorization` header, or undefined if a client certificate identifies the user.
     *
     * @param wasRefused True if the server rejected the previous header. The cached credential is
     *   then not used.
     */
    authorization(wasRefused: boolean): Promise<string | undefined>;
}
/** The `status` of an ExecCredential. */
export interface Credential {
    readonly token?: string;
    readonly clientCertificateData?: string;
    readonly clientKeyData?: string;
    readonly expirationTimestamp?: string | null;
}
export type CredentialSource = (wasRefused: boolean) => Promise<Credential>;
/** Caches a credential until it expires or is refused. Concurrent callers share one fetch. */
export declare function cached(fetch: () => Promise<Credential>): CredentialSource;
/**
 * Rereads a token file every minute. The kubelet renews a service account's token long before it
 * expires.
 */
export declare function tokenFile(path: string): CredentialSource;
/** @throws BackendError `unavailable` that names the file and its purpose. */
export declare function readCredentialFile(path: string, purpose: string): Promise<Buffer>;
//# sourceMappingURL=access.d.ts.map