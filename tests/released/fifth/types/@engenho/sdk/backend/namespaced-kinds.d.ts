/** The built-in namespaced kinds that Kubernetes 1.35 stores, in API group order. */
export declare const namespacedKinds: ReadonlySet<string>;
//# sourceMappingURL=namespaced-kinds.d.ts.map