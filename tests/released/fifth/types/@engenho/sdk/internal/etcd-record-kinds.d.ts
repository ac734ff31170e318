/** The kinds in which the etcd face keeps its own records. They are not Kubernetes objects. */
/** The kinds as references spell them. */
export declare const etcdRecordKinds: {
    /** Holds the reserved revisions, and the id of the active face. */
    readonly state: "EtcdState.engenho.dev";
    /** Holds an etcd key that names no object. */
    readonly key: "EtcdKey.engenho.dev";
};
/** Whether a reference's kind is one of {@link etcdRecordKinds}. */
export declare function isEtcdRecordKind(kind: string): boolean;
//# sourceMappingURL=etcd-record-kinds.d.ts.map