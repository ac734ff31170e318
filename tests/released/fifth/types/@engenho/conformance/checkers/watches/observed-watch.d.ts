/** The events that a watch's reader received, timed against a history of writes. */
/** A resource as a reader knows it. */
export interface ShownResource {
    /** The resource's name in the history. */
    readonly resource: string;
    /** The string that identifies its body in the history. */
    readonly body: string;
    /**
     * Its revision, which is unique among this resource's versions. Another resource may have the
     * same one.
     */
    readonly revision: string;
}
/** A key that identifies one version of one resource. */
export declare function versionOf({ resource, revision, }: Pick<ShownResource, "resource" | "revision">): string;
/** One event, and when it was read. */
export type ObservedEvent = (ShownResource & {
    /** The event type. `deleted` has the last body and revision. */
    readonly type: "added" | "modified" | "deleted";
    /** The event's cursor. Without it, bookmarks are not checked against this event. */
    readonly cursor?: string | undefined;
    /** The logical time at which it was read. */
    readonly at: number;
}) | {
    /** Everything up to its cursor was delivered. The first bookmark ends a replay. */
    readonly type: "bookmark";
    /** The bookmark's cursor. */
    readonly cursor?: string | undefined;
    /** When it was read. */
    readonly at: number;
} | {
    /** The reader discards its copy, and a replay follows. */
    readonly type: "reset";
    /** When it was read. */
    readonly at: number;
};
/** An event about a resource. */
export type ObservedChange = Extract<ObservedEvent, {
    readonly resource: string;
}>;
/**
 * One reader's events. If the reader resumes from its last cursor, the new watch's events continue
 * the same list.
 */
export interface ObservedWatch {
    /** The watch's name in messages. */
    readonly name: string;
    /** In the order in which they were read. */
    readonly events: readonly ObservedEvent[];
    /**
     * For a watch resumed from a cursor, the reader's state before the first event. Default: the
     * reader knows nothing, and a replay comes first.
     */
    readonly knew?: {
        /** The logical time of that state. */
        readonly at: number;
        /** The resources in that state. */
        readonly resources: readonly ShownResource[];
    } | undefined;
    /** Whether a resource is in the watch's scope. Default: all are. */
    readonly concerns?: ((resource: string) => boolean) | undefined;
    /**
     * The store's state after all writes, if the watch was read to the end. Default: missing final
     * events are allowed.
     */
    readonly final?: readonly ShownResource[] | undefined;
}
//# sourceMappingURL=observed-watch.d.ts.map