/** What `createKubeBackend` takes. */
/** Which store, in which cluster, as whom. */
export interface KubeBackendOptions {
    /**
     * The path of a kubeconfig file. Default, unless `endpoint` is given: the files of the variable `KUBECONFIG`, or else
     * `~/.kube/config`, or else the service account of the Pod that this process runs in.
     */
    readonly kubeconfig?: string;
    /** One of its contexts. Default: the current one. */
    readonly context?: string;
    /** The URL of a kube-apiserver, `https://host:6443`, in place of a kubeconfig. */
    readonly endpoint?: string;
    /** For `endpoint`: who we are. Never stands in an error. */
    readonly bearerToken?: string;
    /** For `endpoint`, in PEM. Default: the authorities that Node trusts, and no certificate of our own. */
    readonly tls?: {
        /** The authority that vouches for the server. */
        readonly ca?: string | Uint8Array;
        /** Our certificate, where that says who we are. */
        readonly cert?: string | Uint8Array;
        /** Its key. */
        readonly key?: string | Uint8Array;
    };
    /** The oldest Kubernetes to work with: `1.35`. Default 1.30, and nothing older works. */
    readonly apiVersion?: string;
    /**
     * The store: its objects have this value in the label `engenho.dev/store`. Handles with the same one see one store, and no
     * store sees another one's objects. A label's value: at most 63 letters, digits, `-`, `_` and `.`. Default `engenho`.
     */
    readonly store?: string;
    /**
     * The kinds to hold, as references have them: `["ConfigMap", "Widget.example.com"]`. Default: all that the server has or
     * gets later, without those that controllers write (Event, Lease, Endpoints, EndpointSlice, ReplicaSet and so on).
     */
    readonly kinds?: readonly string[];
    /**
     * The only namespaces to look at, for users who may not list the whole cluster. Kinds without namespaces are left out then,
     * unless `kinds` names them. Default: all.
     */
    readonly namespaces?: readonly string[];
    /** Whether an apply takes over an object that is there and not the store's. Default false: that is a `conflict`. */
    readonly adopt?: boolean;
    /** Whether an apply makes the namespace that it needs. Default false: as with kubectl, that is refused. */
    readonly createNamespaces?: boolean;
    /**
     * `linearizable` (the default): a read shows all that was acknowledged to any client before, and asks the server for that.
     * `read-your-writes`: a read shows at least what this handle has written, and comes from memory.
     */
    readonly reads?: "linearizable" | "read-your-writes";
    /** How long a verb waits for the server, in milliseconds. Default 10,000. */
    readonly timeoutMs?: number;
}
//# sourceMappingURL=kube-options.d.ts.map