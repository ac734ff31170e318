/** Maps namespaces to the members of a federation. */
/** Where `apply`, `get` and `delete` go. Members are named by their index. */
export type RoutingPolicy = {
    /** Everything goes to member 0. Lists and watches cover all members. */
    readonly policy: "first";
} | {
    /** Match the exact namespace, or the longest key of `map` that is a prefix of it. */
    readonly policy: "namespace" | "namespace-prefix";
    /** The member of each namespace or prefix. */
    readonly map: Readonly<Record<string, number>>;
    /**
     * The member for everything else, including cluster-scoped resources. Without it they are
     * rejected with `no_route`.
     */
    readonly defaultMember?: number;
};
/** Returns the index of a namespace's member, or undefined if there is no route. */
export type Router = (namespace: string | undefined) => number | undefined;
/** @throws BackendError `bad_member_index`; TypeError for an unknown policy. */
export declare function routerOf(routing: RoutingPolicy, memberCount: number): Router;
//# sourceMappingURL=routing-policy.d.ts.map