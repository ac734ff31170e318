/** Which member of a federation a namespace belongs to. */
/** Where `apply`, `get` and `delete` go. Members are named by their index. */
export type RoutingPolicy = {
    /** To member 0. Lists and watches cover all members. */
    readonly policy: "first";
} | {
    /** By the whole namespace, or by the longest key of `map` that the namespace begins with. */
    readonly policy: "namespace" | "namespace-prefix";
    /** The member of each namespace or prefix. */
    readonly map: Readonly<Record<string, number>>;
    /** The member of everything else, cluster-scoped resources included. Default: those are `no_route`. */
    readonly defaultMember?: number;
};
/** The member of a namespace, if it has one. */
export type Router = (namespace: string | undefined) => number | undefined;
/** @throws BackendError `bad_member_index`; TypeError for an unknown policy. */
export declare function routerOf(routing: RoutingPolicy, memberCount: number): Router;
//# sourceMappingURL=routing-policy.d.ts.map