/** What `createNomadBackend` takes, and the refusal of what it does not. */
/** Which store, in which cluster, as whom. */
export interface NomadBackendOptions {
    /** The URL of a server or agent: `http://127.0.0.1:4646`. A path before `/v1` is that of a proxy. */
    readonly address: string;
    /** The secret ID of an ACL token. Never stands in an error. Default: none, for clusters without ACLs. */
    readonly token?: string;
    /** Default: that of the agent. */
    readonly region?: string;
    /** The only namespace to look at, and the one of jobs that name none. Default: all, and `default`. */
    readonly namespace?: string;
    /** For `https`, in PEM. Default: the authorities that Node trusts, and no certificate of our own. */
    readonly tls?: {
        /** The authority that vouches for the server. */
        readonly ca?: string | Uint8Array;
        /** Our certificate, where the server asks for one. */
        readonly cert?: string | Uint8Array;
        /** Its key. */
        readonly key?: string | Uint8Array;
    };
    /** The store: its jobs have this value as `engenho_store` in their `meta`, and no others are the store's. Default `engenho`. */
    readonly store?: string;
    /** Whether an apply takes over a job that runs and is not the store's. Default false: that is a `conflict`. */
    readonly adopt?: boolean;
    /** Whether an apply makes the namespace that it needs, which takes a management token. Default false. */
    readonly createNamespaces?: boolean;
    /** How long a verb waits for the server, in milliseconds. Default 10,000. */
    readonly timeoutMs?: number;
}
/** @throws TypeError that names the option and what it takes; never its value, which may be a token. */
export declare function checkOptions(options: NomadBackendOptions): void;
//# sourceMappingURL=nomad-options.d.ts.map