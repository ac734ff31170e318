/** The elements of a history: calls by concurrent clients, and their results. */
/** A client's request. Bodies and revisions are compared only for equality. */
export type OperationInput = {
    /** Create or replace. */
    readonly verb: "apply";
    /** Any string that identifies the applied body, such as its text or a hash. */
    readonly body: string;
    /** The precondition: a revision or `absent`. Default: none. */
    readonly ifRevision?: string | undefined;
} | {
    /** Any read that shows this resource. */
    readonly verb: "get";
} | {
    /** Remove. */
    readonly verb: "delete";
    /** The precondition: a revision. Default: none. */
    readonly ifRevision?: string | undefined;
};
/** The result that the client received. */
export type OperationResult = {
    /** What an apply did. */
    readonly type: "created" | "replaced" | "unchanged";
    /** The resource's revision after the apply. */
    readonly revision: string;
} | {
    /** The resource exists. */
    readonly type: "found";
    /** Its body. */
    readonly body: string;
    /** Its revision; left out by reads that show none (a snapshot). */
    readonly revision?: string | undefined;
} | {
    /**
     * `refused`: the call changed nothing and revealed nothing, like an abort with outcome
     * `none`. `unknown`: it may have taken effect.
     */
    readonly type: "deleted" | "not_found" | "conflict" | "refused" | "unknown";
};
/** One call of one client. */
export interface Operation {
    /** Any number that identifies the caller. */
    readonly client: number;
    /** The resource. Each resource is checked separately. */
    readonly resource: string;
    /** The request. */
    readonly input: OperationInput;
    /** The result. */
    readonly result: OperationResult;
    /** The logical time of the call. */
    readonly call: number;
    /**
     * The logical time of the return; equal times are concurrent. For a write with an unknown
     * outcome, the latest time at which it can take effect, or `Infinity`. Such a write may also
     * never take effect.
     */
    readonly return: number;
}
/** Whether the operation's outcome is unknown. */
export declare function isOptional({ result }: Operation): boolean;
/** Whether the operation reveals and changes nothing: a refused write or a failed read. */
export declare function isVoid({ input, result }: Operation): boolean;
/** Whether it changed the resource, or may have. */
export declare function isChange({ result }: Operation): boolean;
/** Sorts operations by call time. */
export declare function byCall(a: Operation, b: Operation): number;
/** The same call with an unknown outcome. */
export declare function withoutResult(operation: Operation): Operation;
/** The revisions that the resource had just before or just after the operation. */
export declare function revisionsSeen({ input, result }: Operation): readonly string[];
//# sourceMappingURL=operation.d.ts.map